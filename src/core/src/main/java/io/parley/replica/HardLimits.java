package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.Overflow;
import io.parley.replica.internal.retention.PolicyRule;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds a write whose own entries exceed their stream's hard limit, beyond which retention expires
 * entries even if they are still needed. It needs no query.
 */
final class HardLimits {
  private HardLimits() {}

  /** Checks the count and payload bytes of one write. Its entries are new, so their age is 0. */
  static Optional<Overflow> of(Removals removals, String stream, long entries, long bytes) {
    PolicyRule<RetentionLimits> policy = removals.resolver().rule(stream);
    if (policy == null || !policy.hardLimit().isExceeded(0, entries, bytes)) {
      return Optional.empty();
    }
    RetentionLimits limit = policy.hardLimit();
    return Optional.of(
        limit.isExceeded(0, entries, 0)
            ? new Overflow(stream, "entries", entries, limit.entries())
            : new Overflow(stream, "bytes", bytes, limit.bytes()));
  }

  /**
   * Checks the entries that one write has staged, stream by stream, and returns the first stream's
   * overflow.
   *
   * @param after the origin's version before that write. Entries up to it belong to earlier writes
   *     in the same batch
   */
  static Optional<Overflow> of(WriteSet staged, Origin origin, long after) {
    PolicyTable policies = staged.removals().loadedTable();
    if (policies.isEmpty()) {
      return Optional.empty();
    }
    Map<String, LongSummaryStatistics> sizes = new TreeMap<>();
    for (Entry entry : staged.entries()) {
      if (entry.version() > after
          && entry.origin().equals(origin)
          && policies.mayLimit(entry.stream())) {
        sizes
            .computeIfAbsent(entry.stream(), stream -> new LongSummaryStatistics())
            .accept(entry.header().size());
      }
    }
    return sizes.entrySet().stream()
        .flatMap(
            one ->
                of(
                    staged.removals(),
                    one.getKey(),
                    one.getValue().getCount(),
                    one.getValue().getSum())
                    .stream())
        .findFirst();
  }
}
