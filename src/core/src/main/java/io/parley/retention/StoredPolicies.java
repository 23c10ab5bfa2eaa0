package io.parley.retention;

import io.parley.replica.CellKinds;
import io.parley.replica.RetentionCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.stream.Patterns;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Confirms a cached retention policy against the stored records before it expires anything. An
 * outdated policy could delete entries that must stay. Use an instance for one step of the {@link
 * Cleaner}.
 */
final class StoredPolicies {
  private final Step step;

  /** The stored policies of all patterns. They are read once, when a stream first needs them. */
  private @Nullable Policies<RetentionCell, ?> patterns;

  StoredPolicies(Step step) {
    this.step = step;
  }

  /**
   * Whether the store and the batch give the stream the same policy as the cache did. It is also
   * false if that cannot be told safely. The caller then expires nothing of the stream in this
   * step.
   *
   * @param policy the cached policy, named after the stream even if it is inherited from a pattern
   */
  boolean isCurrent(RetentionCell policy) {
    String stream = policy.name();
    WriteBatch batch = step.batch();
    // First read only the stream's own cells. The patterns matter only if it has no rule of its
    // own.
    Policies<RetentionCell, ?> ofStream =
        CellKinds.policies(
            (kind, name) -> Patterns.hasWildcard(name) ? List.of() : batch.named(kind, name),
            stream);
    if (ofStream.own(stream) != null) {
      return policy.equals(ofStream.cell(stream));
    }
    // The stream seems to inherit from a pattern, but that conclusion rests on cells being
    // absent. Suppose that "orders.*" keeps a day, and "orders.eu" has its own limit of a
    // year. If that row is damaged or missing here, the pattern would expire nearly a year of
    // entries. So nothing expires by a pattern while a policy's row is known to be damaged, or
    // while a repair or a fork's resolution may still bring cells back.
    if (!step.removals().resolver().isComplete() || step.peers().mayLackCells()) {
      return false;
    }
    if (patterns == null) {
      // Any name with a wildcard reads all patterns and no stream.
      patterns = CellKinds.policies(batch::named, "**");
    }
    return policy.equals(patterns.cell(stream));
  }
}
