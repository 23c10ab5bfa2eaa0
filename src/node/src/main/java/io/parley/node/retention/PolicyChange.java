package io.parley.node.retention;

import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.retention.StreamPolicy;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A change of the policy of a stream, or of a pattern such as {@code sales.*}. {@link
 * PolicyService} applies it.
 *
 * <p>A policy's <b>limits</b> say when entries expire or are archived. A stream without limits of
 * its own <b>inherits</b> those of the most specific pattern that matches it, unless it has an
 * <b>exemption</b>, which is a stored mark that no pattern's limits apply to it.
 *
 * @param name the stream or pattern
 * @param patch turns the policy that applies now, with any inherited limits, into the new one. So a
 *     limit that the patch leaves alone keeps its value
 * @param correctable whether events may be corrected; null leaves it unchanged
 */
public record PolicyChange(
    String name, Limits limits, UnaryOperator<StreamPolicy> patch, @Nullable Boolean correctable) {
  /** Whose limits apply afterwards. */
  public enum Limits {
    /** No limits are written. The change can still forbid erasure, or concern corrections. */
    UNCHANGED,
    /**
     * The patched limits become the name's own. If the patch removes a stream's last limit, the
     * stream gets an exemption, so that it keeps its entries and does not fall back to a pattern.
     */
    OWN,
    /**
     * Like {@link #OWN}, but the exemption is stored even if the stream still has limits, and it
     * stays when a later patch removes them. For a pattern, the two are the same. A request asks
     * for this with {@code inherit: false}.
     */
    PINNED,
    /** The name's own limits and its exemption are deleted, so that the patterns apply again. */
    INHERITED
  }

  /** A change that neither forbids nor allows corrections. */
  public PolicyChange(String name, Limits limits, UnaryOperator<StreamPolicy> patch) {
    this(name, limits, patch, null);
  }

  /** Returns the change that deletes the own limits of a stream or pattern, so that it inherits. */
  public static PolicyChange deletion(String name) {
    return new PolicyChange(name, Limits.INHERITED, UnaryOperator.identity());
  }

  /** The name's own limits after the patch; null if it is to inherit those of the patterns. */
  @Nullable PolicyRule<RetentionLimits> own(StreamPolicy present) {
    StreamPolicy next = patch.apply(present);
    return limits == Limits.INHERITED
        ? null
        : new PolicyRule<>(name, next.retention(), next.hardLimit(), next.archive());
  }
}
