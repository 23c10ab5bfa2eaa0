package io.parley.node.retention;

import io.parley.replica.Entry;
import io.parley.replica.EntrySummary;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import java.util.List;
import java.util.Optional;

/** Finds the header of an entry. It reads only the database, so the writer may use it. */
public record StoredHeaders(Store store) {
  /**
   * Reads a header again, because the entry may have lost its body since. Returns the given header
   * if the database no longer has that entry, as after a cut.
   */
  Entry current(Entry header) {
    return store
        .summaries(header.origin(), null, header.version() - 1, header.version(), 1)
        .stream()
        .map(EntrySummary::entry)
        .filter(stored -> stored.digest().equals(header.digest()))
        .findFirst()
        .orElse(header);
  }

  /** The time of the latest cut of any log, or 0 if none is cut. */
  public long latestCut(ReplicaState state) {
    return state.cuts().asMap().keySet().stream()
        .flatMap(origin -> store.start(origin).stream())
        .mapToLong(LogStart::timestamp)
        .max()
        .orElse(0);
  }

  /**
   * Finds the header with a sequence number, by binary search over the versions. Every write takes
   * a version and only entries take a sequence number, so versions grow at least as fast.
   */
  public Optional<Entry> at(OriginState log, long sequence) {
    // Sequence numbers count from 0 and versions from 1, so the entry's version exceeds its
    // sequence number. It must also leave one version for each later entry.
    long low = Math.max(sequence, log.pruning().cutVersion()) + 1;
    long high = log.version() - (log.log().size() - 1 - sequence);
    while (sequence < log.log().size() && low <= high) {
      long middle = (low + high) >>> 1;
      List<EntrySummary> next = store.summaries(log.origin(), null, middle - 1, high, 1);
      // The distance counts the entries from the one found to the wanted one. Each takes at least
      // one version, so the bound can move that far. If no entry follows, the wanted one is before.
      long distance = next.isEmpty() ? -1 : sequence - next.get(0).header().sequence();
      if (distance == 0) {
        return Optional.of(next.get(0).entry());
      } else if (distance < 0) {
        high = middle + distance;
      } else {
        low = next.get(0).version() + distance;
      }
    }
    return Optional.empty();
  }
}
