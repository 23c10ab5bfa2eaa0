package io.parley.app.correction.service;

import io.parley.replica.Entry;
import io.parley.replica.ExpiryCell;
import io.parley.replica.WriteBatch;
import io.parley.retention.StreamPolicy;
import io.parley.retention.internal.StatementHolds;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Tells whether an entry that still has its body would be gone before a statement could credit it.
 * Retention keeps a corrected entry, but only if it learns of the correction before it decides.
 *
 * @param hasPeers false for a single node, where no other node can expire the entry unnoticed
 * @param holds tells whether a view still needs an entry, which keeps retention from expiring it
 */
record Expiry(WriteBatch batch, boolean hasPeers, StatementHolds holds) {
  /**
   * How near to its expiry an entry is at risk, in microseconds. A node expires entries once a
   * second, and its peers normally hear of that within another.
   */
  private static final long MARGIN = TimeUnit.SECONDS.toMicros(3);

  /**
   * Whether an {@link ExpiryCell} covers the entry already. Its body is deleted a moment later, so
   * it may still be readable now.
   */
  boolean isDecided(Entry entry) {
    return batch.named(ExpiryCell.KIND, entry.stream()).stream()
        .anyMatch(one -> one.upTo().origin().equals(entry.origin()) && one.covers(entry.stamp()));
  }

  /** Whether another node may expire the entry before a correction gets there. */
  boolean isImminent(Entry entry) {
    long limit = hasPeers ? StreamPolicy.read(batch::named, entry.stream()).retention().age() : 0;
    // The entry is due at its timestamp plus the limit on age, and is at risk within MARGIN of
    // that moment. If it is long overdue and still here, something holds it. If a view needs it,
    // retention waits too. Neither is at risk, so both stay correctable.
    return limit > 0
        && Math.abs(batch.now() - entry.timestamp() - limit) <= MARGIN
        && holds.views(entry, Set.of()).isEmpty();
  }
}
