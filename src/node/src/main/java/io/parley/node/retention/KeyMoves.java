package io.parley.node.retention;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.node.state.WholeLog;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.RecordKind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Finds the corrections that have given an event another key, when that new key is erased. The
 * event's earlier versions must then be erased too; see {@link EventVersions}.
 *
 * <p>No index has such corrections once they are erased or archived. So a replicated record for
 * each partition of keys lists the minutes in which one was written, and only those minutes of the
 * log are read. Concurrent values of the record merge by union.
 */
public final class KeyMoves {
  private static final RecordKind<CellKind<?>, NamedCell, Stamp> RECORDS = CellKinds.records();
  private static final long MINUTE = TimeUnit.MINUTES.toMicros(1);
  private static final int PAGE = 1024;

  private KeyMoves() {}

  /** Records that a replacement has another key than an earlier version of its event. */
  public static void stage(WriteBatch batch, Entry replacement) {
    String name = record(ErasureCell.nameOf(replacement.header().partition()));
    List<? extends NamedCell> present = batch.named(RECORDS.kind(), name);
    SortedSet<Long> minutes = minutes(present);
    if (minutes.add(replacement.timestamp() / MINUTE)) {
      ByteBuffer value = ByteBuffer.allocate(minutes.size() * Long.BYTES);
      minutes.forEach(value::putLong);
      batch.write(stamp -> RECORDS.cell(stamp, name, present, value.array()));
    }
  }

  /** The corrections of the listed minutes that a key's erasure covers. It may read the archive. */
  static List<Entry> coveredBy(ErasureCell erasure, Store store, WholeLog log, ReplicaState state) {
    List<Entry> found = new ArrayList<>();
    for (long minute : minutes(store.named(RECORDS.kind(), record(erasure.name())))) {
      EntryFilter filter = new EntryFilter(List.of(), null, minute * MINUTE, (minute + 1) * MINUTE);
      VersionVector start = log.index().cuts(state, filter);
      for (Origin origin : state.origins().keySet()) {
        long end = state.version(origin);
        for (long after = start.get(origin); after < end; ) {
          List<Entry> page = log.index().headers(filter, origin, after, end, PAGE);
          page.stream()
              .filter(header -> EventVersions.isCorrection(header) && erasure.coversHeader(header))
              .flatMap(header -> log.entry(EntryRef.of(header), EntryFilter.ALL).stream())
              .filter(erasure::covers)
              .forEach(entry -> found.add(new Entry(entry.stamp(), entry.header(), null)));
          after = page.isEmpty() ? end : page.get(page.size() - 1).version();
        }
      }
    }
    return found;
  }

  private static String record(String partition) {
    return "moved-to/" + partition;
  }

  private static SortedSet<Long> minutes(List<? extends NamedCell> cells) {
    SortedSet<Long> minutes = new TreeSet<>();
    for (NamedCell cell : cells) {
      for (ByteBuffer value = ByteBuffer.wrap(RECORDS.value(cell)); value.hasRemaining(); ) {
        minutes.add(value.getLong());
      }
    }
    return minutes;
  }
}
