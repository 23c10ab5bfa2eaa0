package io.parley.retention;

import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.replica.EntrySummary;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Store;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a policy would drop of this node's entries, once no peer or group needs them.
 *
 * @param bytes of the payloads
 * @param exact false if there is too much to count; the numbers are then lower bounds
 */
public record RetentionPreview(long entries, long bytes, boolean exact) {

  private static final int MAX_READ = 500_000;

  /** Reads the headers of those entries. Safe for any thread. */
  public static RetentionPreview of(
      Store store,
      LogIndex index,
      ReplicaState state,
      String stream,
      StreamPolicy policy,
      long now) {
    LogIndex.StreamSummary totals = index.streams().get(stream);
    if (totals == null) {
      return new RetentionPreview(0, 0, true);
    }
    VersionVector expired =
        VersionVector.of(
            store.named(ExpiryCell.KIND, stream).stream()
                .map(ExpiryCell::upTo)
                .collect(Collectors.toMap(EntryRef::origin, EntryRef::version, Math::max)));
    OldestEntries oldest = new OldestEntries(store, state, stream, totals, expired::get, now);
    List<RetentionLimits> limits = List.of(policy.retention(), policy.hardLimit());
    long entries = 0;
    long bytes = 0;
    for (int read = 0; limits.stream().anyMatch(oldest::exceeds); read++) {
      if (read >= MAX_READ && entries > 0) {
        for (RetentionLimits limit : limits) {
          entries =
              Math.max(entries, limit.entries() == 0 ? 0 : totals.entries() - limit.entries());
          bytes = Math.max(bytes, limit.bytes() == 0 ? 0 : totals.bytes() - limit.bytes());
        }
        return new RetentionPreview(entries, bytes, false);
      }
      EntrySummary entry = oldest.take();
      if (entry.hasBody()) {
        entries++;
        bytes += entry.header().size();
      }
    }
    return new RetentionPreview(entries, bytes, true);
  }
}
