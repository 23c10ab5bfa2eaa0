package io.parley.retention;

import io.parley.crdt.VersionVector;
import io.parley.replica.ArchiveCell;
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
 * Counts the entries that a new policy would drop at this node, once no peer or group needs them.
 * An administrator sees these numbers before a limit is lowered.
 *
 * @param bytes of the payloads
 * @param exact false if there is too much to count, or the archive would have to be read; the
 *     numbers are then lower bounds
 * @param archived an upper bound of the archived entries that would go
 */
public record RetentionPreview(long entries, long bytes, boolean exact, long archived) {

  /** The headers after which counting stops, provided that at least one body was found. */
  private static final int MAX_READ = 500_000;

  /** For entries that are all local. */
  public RetentionPreview(long entries, long bytes, boolean exact) {
    this(entries, bytes, exact, 0);
  }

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
        return new RetentionPreview(entries, bytes, false).atLeastExcess(totals, limits);
      }
      EntrySummary entry = oldest.take();
      if (entry.hasBody()) {
        entries++;
        bytes += entry.header().size();
      }
    }
    return new RetentionPreview(entries, bytes, true);
  }

  /**
   * Extends this preview of the local entries to the archived ones, without reading those.
   *
   * @param totals of the local and the archived entries
   * @param cells the stream's records that count any entries
   */
  public RetentionPreview withArchived(
      LogIndex.StreamSummary totals, List<ArchiveCell> cells, StreamPolicy policy, long now) {
    List<RetentionLimits> limits = List.of(policy.retention(), policy.hardLimit());
    long leastEntries = entries;
    long leastBytes = bytes;
    long reached = 0;
    // A record's entries may go if its oldest is beyond a limit, which gives the upper bound. They
    // all go for certain if even its newest is too old, which gives the lower bound.
    for (ArchiveCell cell : cells) {
      if (limits.stream()
          .anyMatch(one -> one.isExceeded(now - cell.first(), totals.entries(), totals.bytes()))) {
        reached += cell.entries();
      }
      if (limits.stream().anyMatch(one -> one.isExceeded(now - cell.latest(), 0, 0))) {
        leastEntries += cell.entries();
        leastBytes += cell.bytes();
      }
    }
    // If any archived entry may go, at least one entry is reported, although the lower bound can be
    // 0. The preview would otherwise say that the policy drops nothing.
    return reached == 0
        ? this
        : new RetentionPreview(
                Math.max(1, Math.min(leastEntries, totals.entries())),
                Math.min(leastBytes, totals.bytes()),
                false,
                reached)
            .atLeastExcess(totals, limits);
  }

  /**
   * Raises inexact numbers to the amounts by which the totals exceed the limits on entries and
   * bytes.
   */
  private RetentionPreview atLeastExcess(
      LogIndex.StreamSummary totals, List<RetentionLimits> limits) {
    long leastEntries = entries;
    long leastBytes = bytes;
    for (RetentionLimits limit : limits) {
      leastEntries =
          Math.max(leastEntries, limit.entries() == 0 ? 0 : totals.entries() - limit.entries());
      leastBytes = Math.max(leastBytes, limit.bytes() == 0 ? 0 : totals.bytes() - limit.bytes());
    }
    return new RetentionPreview(leastEntries, leastBytes, false, archived);
  }
}
