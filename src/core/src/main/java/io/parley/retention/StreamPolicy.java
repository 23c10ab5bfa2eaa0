package io.parley.retention;

import io.parley.group.Group;
import io.parley.replica.CellKinds;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.replica.internal.retention.PolicyWrites;

/**
 * What a stream keeps.
 *
 * @param archive entries beyond these limits move to the archive
 */
public record StreamPolicy(
    String stream,
    RetentionLimits retention,
    RetentionLimits hardLimit,
    boolean erasable,
    RetentionLimits archive) {

  /** A policy without an archive. */
  public StreamPolicy(
      String stream, RetentionLimits retention, RetentionLimits hardLimit, boolean erasable) {
    this(stream, retention, hardLimit, erasable, RetentionLimits.NONE);
  }

  /**
   * The policy at this node, through {@code store::named} or {@code batch::named}. It is the
   * stream's own, or that of a pattern.
   */
  public static StreamPolicy read(Group.Cells cells, String stream) {
    return resolve(CellKinds.policies(cells::named, StreamPattern.requireName(stream)), stream);
  }

  private static StreamPolicy resolve(Policies<?, RetentionLimits> policies, String name) {
    PolicyRule<RetentionLimits> rule = policies.rule(name);
    boolean erasable = policies.lock(name) == null;
    return rule == null
        ? new StreamPolicy(name, RetentionLimits.NONE, RetentionLimits.NONE, erasable)
        : new StreamPolicy(name, rule.retention(), rule.hardLimit(), erasable, rule.archive());
  }

  /**
   * Writes what differs from the present policy, and makes inherited limits its own. If {@link
   * #stream} is a pattern, the policy is for all matching streams that have none of their own.
   *
   * @throws ErasureForbiddenException if it would allow erasure again
   */
  public void write(WriteBatch batch) {
    Policies<RetentionCell, RetentionLimits> policies =
        CellKinds.policies(batch::named, new StreamPattern(stream).text());
    StreamPolicy present = resolve(policies, stream);
    if (erasable && !present.erasable) {
      throw new ErasureForbiddenException(stream);
    }
    PolicyWrites<RetentionLimits> writes = CellKinds.policyWrites(batch);
    boolean inherits = policies.rule(stream) != null && policies.own(stream) == null;
    if (inherits
        || !retention.equals(present.retention)
        || !hardLimit.equals(present.hardLimit)
        || !archive.equals(present.archive)) {
      writes.put(new PolicyRule<>(stream, retention, hardLimit, archive), false);
    }
    if (erasable != present.erasable) {
      writes.lock(stream);
    }
  }
}
