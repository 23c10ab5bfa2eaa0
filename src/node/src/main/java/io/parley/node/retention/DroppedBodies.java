package io.parley.node.retention;

import io.parley.replica.Absence;
import io.parley.replica.BodyChange;
import io.parley.replica.Changes;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the stored bodies that this node has dropped, other than by a cut. Thread-safe. */
public final class DroppedBodies {
  private final Map<Absence.Cause, Long> counts = new ConcurrentHashMap<>();

  public void committed(Changes changes) {
    for (BodyChange change : changes.attached(BodyChange.class)) {
      Absence absence = change.entry().absence();
      if (absence != null) {
        counts.merge(absence.cause(), 1L, Long::sum);
      }
    }
  }

  public long count(Absence.Cause cause) {
    return counts.getOrDefault(cause, 0L);
  }
}
