package io.parley.app.statement;

import io.parley.replica.CellKinds;
import io.parley.replica.RetentionLimits;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.retention.StreamPolicy;
import java.util.Collection;
import java.util.stream.Stream;

/**
 * Gives a stream of statements or manifests a policy without retention limits, so that it does not
 * inherit the limits of a stream pattern that matches it.
 */
public final class RetentionExemption {
  private RetentionExemption() {}

  /**
   * Adds the exemption to a batch, unless the stream has a policy of its own. The stream keeps the
   * archive policy of its pattern, because the log could otherwise never be shortened.
   *
   * @param models if no archive policy applies to the stream, it takes that of the first of these
   *     streams that has one. Manifests thus follow the streams of statements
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
