package io.parley.app.statement;

import io.parley.replica.CellKinds;
import io.parley.replica.RetentionLimits;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.PolicyRule;
import io.parley.retention.StreamPolicy;
import java.util.Collection;
import java.util.stream.Stream;

/** Keeps the retention of a pattern away from statements and manifests. */
public final class RetentionExemption {
  private RetentionExemption() {}

  /**
   * The stream keeps the archive policy of its pattern, without which the log is never cut.
   *
   * @param models streams whose archive policy it takes otherwise
   */
  public static void stage(WriteBatch batch, String stream, Collection<String> models) {
    if (CellKinds.policies(batch::named, stream).own(stream) == null) {
      RetentionLimits none = RetentionLimits.NONE;
      RetentionLimits archive =
          Stream.concat(Stream.of(stream), models.stream())
              .map(name -> StreamPolicy.read(batch::named, name).archive())
              .filter(limits -> !limits.equals(none))
              .findFirst()
              .orElse(none);
      CellKinds.policyWrites(batch).put(new PolicyRule<>(stream, none, none, archive), true);
    }
  }
}
