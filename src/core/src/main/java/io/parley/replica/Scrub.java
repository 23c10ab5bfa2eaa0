package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.SetHash;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a whole store in small steps, so that damage is found in data that nobody reads. The caller
 * sets the pace. It may run beside the writer, on one thread at a time.
 */
public final class Scrub {
  private static final long STEP_BYTES = 256 * 1024;

  /**
   * The writer checks a suspected origin by hashing all its named cells. Up to this many, that
   * causes no noticeable pause, so a false alarm does no harm.
   */
  private static final int FEW_CELLS = 4096;

  private final RepairStore store;
  private final Deque<Origin> origins = new ArrayDeque<>();
  private @Nullable Progress progress;

  /** Reports what it finds to {@code store}. */
  public Scrub(RepairStore store) {
    this.store = store;
  }

  /** Checks the next rows, and returns whether that completed a pass over all origins. */
  public boolean step(ReplicaState state) {
    if (progress == null) {
      if (origins.isEmpty()) {
        origins.addAll(state.origins().keySet());
      }
      if (origins.isEmpty()) {
        return true;
      }
      progress = new Progress(state.of(origins.remove()));
    }
    if (progress.checkCells(state) || progress.checkEntries()) {
      return false;
    }
    progress = null;
    return origins.isEmpty();
  }

  /** How far one origin is checked. Each check returns whether it had anything left to read. */
  private final class Progress {
    /** The origin's state when its check began. Later writes are left to the next pass. */
    private final OriginState begun;

    private final SetHash.Accumulator hash = SetHash.empty().accumulate();
    private boolean intact = true;
    private long cells;
    private long version;
    private long sequence;

    Progress(OriginState begun) {
      this.begun = begun;
    }

    boolean checkCells(ReplicaState state) {
      if (version >= begun.version()) {
        return false;
      }
      List<RepairStore.Row> rows = store.rows(begun.origin(), version, begun.version(), STEP_BYTES);
      for (RepairStore.Row row : rows) {
        intact &= row.intact();
        row.cell().filter(NamedCell::live).ifPresent(cell -> hash.add(cell.canonical()));
      }
      cells += rows.size();
      version = rows.isEmpty() ? begun.version() : rows.get(rows.size() - 1).version();
      // After the last row, a wrong hash over intact rows means that a row has vanished, or that a
      // cell was replaced during the scan. Only the writer can tell, by hashing all cells again. So
      // a large origin is reported only if its hash has not changed meanwhile.
      if (version == begun.version()
          && intact
          && !hash.toSetHash().equals(begun.cells())
          && (cells <= FEW_CELLS || state.of(begun.origin()).cells().equals(begun.cells()))) {
        store.suspect(Damage.cellSet(begun.origin()));
      }
      return !rows.isEmpty();
    }

    boolean checkEntries() {
      sequence = Math.max(sequence, store.firstToCheck(begun.origin()));
      int read =
          sequence < begun.log().size()
              ? store.entries(begun.origin(), sequence, STEP_BYTES).size()
              : 0;
      sequence += read;
      return read > 0;
    }
  }
}
