package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.replica.CopyNote;
import io.parley.replica.CounterBaselines;
import io.parley.replica.Entry;
import io.parley.replica.EntrySummary;
import io.parley.replica.ForkComparison;
import io.parley.replica.ForkedWrite;
import io.parley.replica.Limits;
import io.parley.replica.LocalRecord;
import io.parley.replica.WriteBatch;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The progress of giving up this node's side of a fork, which is stored so that it survives a
 * restart. {@link ForkResolver} explains the steps.
 *
 * @param peer whose side is kept
 * @param through the last version that was considered for writing again
 * @param target the version to fetch from the peer
 * @param entries how many entries were written again
 * @param cells how many other cells were written again
 * @param purged the timestamp of this side's last purged tombstone, once it is all written again;
 *     otherwise 0. If it is set, this side has deleted values of which no trace is left, and the
 *     fetch must delete them again instead of restoring them from the peer
 */
public record ForkResolution(
    Origin origin,
    String peer,
    Phase phase,
    ForkComparison.Bounds bounds,
    long through,
    long target,
    long entries,
    long cells,
    long purged) {
  /** The key of the local record that names the origin of the latest resolution. */
  private static final String LATEST = "fork-latest";

  /** Followed by an origin, it is the key of the local record of {@link #secondCopies}. */
  private static final String SECOND_COPIES = "fork-second-copies/";

  /** The phases, in their order. Each can be repeated after a crash. */
  public enum Phase {
    /** Writes this side again; the copies commit together with the progress. */
    REWRITING,
    /** Removes this side. */
    REMOVING,
    /** Fetches the other side, and the cells that this side had replaced. */
    FETCHING,
    /** Nothing is left to do. */
    DONE
  }

  /**
   * A resolution that has done nothing yet. It skips the first phase unless it {@code rewrites}.
   */
  static ForkResolution begin(Origin origin, String peer, boolean rewrites, ForkComparison found) {
    Phase first = rewrites ? Phase.REWRITING : Phase.REMOVING;
    return new ForkResolution(origin, peer, first, found.bounds(), 0, found.peerVersion(), 0, 0, 0);
  }

  ForkResolution in(Phase next) {
    return new ForkResolution(origin, peer, next, bounds, through, target, entries, cells, purged);
  }

  /** This resolution with another peer, which has the origin up to that version. */
  ForkResolution from(String other, long version) {
    return new ForkResolution(
        origin, other, phase, bounds, through, version, entries, cells, purged);
  }

  /** Writes the next cells again, and stores the progress with them. */
  void rewrite(
      ForkComparison comparison,
      Map<String, PnCounter.Share> amounts,
      LocalRecord.Source records,
      WriteBatch batch) {
    ForkComparison.Writes writes =
        comparison.writes(through, Limits.MAX_PAGE_CELLS, ForkResolver.WRITE_BYTES);
    long allEntries = entries;
    long allCells = cells;
    long second = secondCopies(records);
    for (ForkedWrite write : writes.items()) {
      if (write.cell() instanceof Entry entry
          && entry.hasBody()
          && write.action() == ForkedWrite.Action.DROP) {
        // An erasure that is still pending would not find the entry after its removal.
        comparison
            .erasure(entry)
            .ifPresent(why -> batch.pruner().dropBody(EntrySummary.of(entry), why));
      }
      if (write.rewrite(batch, amounts)) {
        allEntries += write.cell() instanceof Entry ? 1 : 0;
        allCells += write.cell() instanceof Entry ? 0 : 1;
        second += write.cell() instanceof Entry entry && CopyNote.losesEvent(entry) ? 1 : 0;
      }
    }
    batch.attach(
        new LocalRecord(SECOND_COPIES + origin, second == 0 ? null : Long.toString(second)));
    Phase next = writes.through() < comparison.version() ? phase : Phase.REMOVING;
    new ForkResolution(
            origin,
            peer,
            next,
            comparison.bounds(),
            writes.through(),
            comparison.peerVersion(),
            allEntries,
            allCells,
            next == phase ? 0 : comparison.purged())
        .attach(batch);
  }

  /** How many of the {@link #entries} {@link CopyNote#losesEvent} has selected. */
  long secondCopies(LocalRecord.Source records) {
    // Until an entry is written again, the record is from an earlier fork of this origin.
    return entries == 0 ? 0 : records.read(SECOND_COPIES + origin).map(Long::parseLong).orElse(0L);
  }

  void attach(WriteBatch batch) {
    batch.attach(new LocalRecord(LATEST, origin.toString()));
    batch.attach(
        new LocalRecord(
            key(origin),
            Stream.<Object>of(
                    peer,
                    phase,
                    bounds.common(),
                    bounds.timestamp(),
                    bounds.different(),
                    through,
                    target,
                    entries,
                    cells,
                    purged)
                .map(Object::toString)
                .collect(Collectors.joining(" "))));
    if (phase == Phase.FETCHING) {
      // Each of the cleaner's jobs stores how far it has got in this origin. That refers to the
      // versions that are given up, so it would skip the kept side's. A null text deletes it.
      for (String job : List.of("expired/", "moved/", "copied/", "tiled/", "swept/")) {
        batch.attach(new LocalRecord(job + origin, null));
      }
    }
    if (phase == Phase.DONE) {
      CounterBaselines.forget(origin, batch);
    }
  }

  static Optional<ForkResolution> unfinished(LocalRecord.Source records) {
    return records
        .read(LATEST)
        .flatMap(origin -> read(records, Origin.parse(origin)))
        .filter(one -> one.phase != Phase.DONE);
  }

  static Optional<ForkResolution> read(LocalRecord.Source records, Origin origin) {
    return records.read(key(origin)).map(text -> parse(origin, text.split(" ", -1)));
  }

  private static ForkResolution parse(Origin origin, String[] fields) {
    // The fields are those that attach() writes. A record without the last one, purged, is valid
    // too.
    long[] numbers = Arrays.stream(fields).skip(2).mapToLong(Long::parseLong).toArray();
    return new ForkResolution(
        origin,
        fields[0],
        Phase.valueOf(fields[1]),
        new ForkComparison.Bounds(numbers[0], numbers[1], numbers[2]),
        numbers[3],
        numbers[4],
        numbers[5],
        numbers[6],
        numbers.length > 7 ? numbers[7] : 0);
  }

  private static String key(Origin origin) {
    return "fork/" + origin;
  }
}
