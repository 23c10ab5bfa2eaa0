package io.parley.api.admin;

import io.parley.access.Rights;
import io.parley.archive.format.Layout;
import io.parley.node.archive.ArchiveView;
import io.parley.node.erasure.ErasureStatus;
import org.jspecify.annotations.NullMarked;

/**
 * Adds a failing archive to the reasons for which erasures are unfinished, because several steps of
 * an erasure need the archive.
 */
@NullMarked
final class ArchiveOutage {
  private ArchiveOutage() {}

  /** Adds the outage as a hold, which is a reason why an erasure waits. */
  static ErasureStatus addTo(ErasureStatus status, String node, ArchiveView view, Rights rights) {
    String problem = view.problem();
    if (status.unfinished() == 0 || !view.state().isFailure() || problem == null) {
      return status;
    }
    return status.alsoHeldBy(
        new ErasureStatus.Hold(
            node,
            "archive-failure",
            "An erasure that needs the archive waits until that works again. "
                + Layout.hidingStreams(problem, rights::mayReadStream)));
  }
}
