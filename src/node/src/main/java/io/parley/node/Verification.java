package io.parley.node;

import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.SetHash;
import io.parley.node.VerificationReport.Mismatch;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.LogHead;
import io.parley.replica.LogStart;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginPages;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads the whole store again, in pages, and compares its contents with the recorded hashes. Logs
 * only grow, so entries are read without blocking the writer, however many there are.
 */
final class Verification {
  /** How many times to try reading counters and registers, which may change during a read. */
  private static final int TRIES = 3;

  /** Begins the description of a part that has a damaged row. */
  static final String UNREADABLE = "unreadable: ";

  private final Store store;
  private final Supplier<ReplicaState> states;
  private final Consumer<Runnable> withWritesBlocked;
  private final List<Mismatch> mismatches = new ArrayList<>();
  private final AtomicLong read = new AtomicLong();
  private long entries;
  private long cells;

  /**
   * @param withWritesBlocked runs a task while writes are blocked; used for an origin whose
   *     counters and registers keep changing
   */
  Verification(Store store, Supplier<ReplicaState> states, Consumer<Runnable> withWritesBlocked) {
    this.store = store;
    this.states = states;
    this.withWritesBlocked = withWritesBlocked;
  }

  /** Checks every origin. */
  VerificationReport run() {
    for (OriginState recorded : states.get().origins().values()) {
      checkLog(recorded);
      Origin origin = recorded.origin();
      boolean settled = false;
      for (int i = 0; i < TRIES && !settled; i++) {
        settled = checkCells(states.get().of(origin), false);
      }
      if (!settled) {
        withWritesBlocked.accept(() -> checkCells(states.get().of(origin), true));
      }
    }
    return new VerificationReport(entries, cells, mismatches);
  }

  /** How many entries were read so far. Any thread may ask. */
  long entriesRead() {
    return read.get();
  }

  private void checkLog(OriginState recorded) {
    Frontier log = Frontier.empty();
    long count = 0;
    try {
      for (List<Entry> page : OriginPages.of(store::entries, recorded)) {
        // A gap before this page means that the log is cut, perhaps since the previous page.
        if (page.get(0).sequence() > log.size()) {
          log = fromCut(recorded.origin(), log);
        }
        // The cut may have moved into this page since it was read. Those entries must not be hashed
        // twice.
        long next = log.size();
        log =
            log.appendAll(
                page.stream().filter(e -> e.sequence() >= next).map(Entry::leaf).toList());
        count += page.size();
        read.addAndGet(page.size());
      }
      // No page shows a cut that has removed all remaining entries.
      log = fromCut(recorded.origin(), log);
    } catch (StoreException e) {
      mismatches.add(new Mismatch(recorded.origin(), "log", unreadable(e), text(recorded.head())));
      return;
    }
    LogHead stored = new LogHead(log.size(), log.root());
    // If the cut has passed the recorded head meanwhile, the two cannot be compared.
    if (!stored.equals(recorded.head())
        && store.firstSequence(recorded.origin()) <= recorded.log().size()) {
      mismatches.add(new Mismatch(recorded.origin(), "log", text(stored), text(recorded.head())));
    }
    entries += count;
  }

  /**
   * Skips to the log's cut if that is beyond the entries hashed so far. The cut keeps the hashes of
   * the deleted entries, so the root can still be computed.
   */
  private Frontier fromCut(Origin origin, Frontier log) {
    return store
        .start(origin)
        .filter(start -> start.size() > log.size())
        .map(LogStart::frontier)
        .orElse(log);
  }

  /** Returns false, and counts nothing, if the cells may have changed during the read. */
  private boolean checkCells(OriginState recorded, boolean writesBlocked) {
    Hash wanted = recorded.cells().digest();
    SetHash.Accumulator hash = SetHash.empty().accumulate();
    long count = 0;
    try {
      for (List<NamedCell> page : OriginPages.of(store::named, recorded)) {
        page.stream().filter(NamedCell::live).forEach(cell -> hash.add(cell.canonical()));
        count += page.size();
      }
    } catch (StoreException e) {
      mismatches.add(new Mismatch(recorded.origin(), "cells", unreadable(e), wanted.hex()));
      return true;
    }
    Hash stored = hash.toSetHash().digest();
    if (!stored.equals(wanted)) {
      if (!writesBlocked) {
        // A write may have changed the cells during the read, or be in the store and not yet in the
        // state. Only a mismatch with writes blocked is certain.
        return false;
      }
      mismatches.add(new Mismatch(recorded.origin(), "cells", stored.hex(), wanted.hex()));
    }
    cells += count;
    return true;
  }

  /**
   * Describes rows that cannot be decoded. Rethrows if the store is just unavailable, because that
   * is not a mismatch.
   */
  private static String unreadable(StoreException e) {
    if (!(e instanceof DamagedException || e.getCause() instanceof IllegalArgumentException)) {
      throw e;
    }
    return UNREADABLE + e.getMessage();
  }

  private static String text(LogHead head) {
    return head.size() + " entries, root " + head.root().hex();
  }
}
