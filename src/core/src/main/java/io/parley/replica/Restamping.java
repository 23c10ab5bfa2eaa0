package io.parley.replica;

import io.parley.merkle.Frontier;
import io.parley.merkle.MerkleTree;
import io.parley.merkle.SetHash;
import java.util.List;

/**
 * New timestamps for the last cells of a node's own origin, which were stamped too far ahead for
 * any other node to take them. Versions, sequences and values stay, so other nodes cannot tell that
 * the cells changed.
 *
 * <p>The new timestamps are above all that the node has seen and grow with the versions, so the
 * order of writes and what they build on stay as they were (I4, I10). The caller must ensure that
 * no other node has these cells, because that node would see a fork (I6).
 *
 * @param first the first version whose timestamp is replaced
 * @param offset a cell's new timestamp is this plus its version
 * @param count how many cells there are
 * @param state the origin's state with the new timestamps
 * @param checkpoints the checkpoint cells among them, with the new timestamps
 */
public record Restamping(
    long first, long offset, long count, OriginState state, List<CheckpointCell> checkpoints) {
  /** Copies the list. */
  public Restamping {
    checkpoints = List.copyOf(checkpoints);
  }

  /**
   * Reads the whole origin, page by page.
   *
   * @param latest the greatest timestamp that is left as it is
   * @param seen the greatest timestamp of other origins; the new ones are above it and above {@code
   *     now}
   */
  static Restamping of(Store store, OriginState own, long latest, long now, long seen) {
    Reader reader = new Reader(own, latest, Math.max(now, seen));
    store.start(own.origin()).ifPresent(reader::begin);
    OriginPages.of(store::cells, own).forEach(page -> page.forEach(reader::take));
    return reader.result();
  }

  /** The timestamp of a version from {@link #first} on. */
  public long timestamp(long version) {
    return offset + version;
  }

  /** A named cell of a version from {@link #first} on, as a store must write it. */
  public NamedCell apply(NamedCell cell) {
    Stamp stamp = new Stamp(cell.origin(), cell.version(), timestamp(cell.version()));
    return CellKinds.behavior(cell).restamped(cell, stamp, this::moved);
  }

  private CheckpointCell moved(CheckpointCell cell, Stamp stamp) {
    return checkpoints.stream()
        .filter(one -> one.version() == stamp.version())
        .findFirst()
        .orElse(cell);
  }

  /**
   * Goes through an origin's cells in version order, and rebuilds its log's tree and its hash of
   * named cells with the new timestamps. Timestamps rise with versions, so all cells that keep
   * theirs come first, and {@link #floor} is final before the first new one is needed.
   */
  private static final class Reader {
    private final OriginState own;
    private final long latest;
    private final SetHash.Accumulator cells = SetHash.empty().accumulate();
    private final RestampedCheckpoints checkpoints;
    private Frontier log = Frontier.empty();

    /** The greatest timestamp that stays. The new ones are above it. */
    private long floor;

    /** The version of the first restamped cell; 0 until there is one. */
    private long first;

    private long count;

    Reader(OriginState own, long latest, long floor) {
      this.own = own;
      this.latest = latest;
      this.floor = floor;
      this.checkpoints = new RestampedCheckpoints(latest);
    }

    void begin(LogStart start) {
      log = start.frontier();
      if (start.timestamp() <= latest) {
        floor = Math.max(floor, start.timestamp());
      }
    }

    void take(Cell cell) {
      Cell kept = cell;
      if (cell.timestamp() > latest) {
        first = first == 0 ? cell.version() : first;
        count++;
        kept = at(cell, stamp(cell.version()));
      } else {
        floor = Math.max(floor, cell.timestamp());
      }
      if (kept instanceof Entry entry) {
        log = log.append(MerkleTree.leafHash(entry.canonical()));
      } else if (((NamedCell) kept).live()) {
        cells.add(kept.canonical());
      }
    }

    /**
     * The new timestamp of a version: one above the floor for the first, and one more for each
     * later one.
     */
    private long stamp(long version) {
      return floor - first + 1 + version;
    }

    private Cell at(Cell cell, long timestamp) {
      Stamp stamp = new Stamp(cell.origin(), cell.version(), timestamp);
      if (cell instanceof Entry e) {
        return e.at(stamp);
      }
      NamedCell named = (NamedCell) cell;
      return CellKinds.behavior(named).restamped(named, stamp, checkpoints::move);
    }

    Restamping result() {
      long timestamp = count == 0 ? own.timestamp() : stamp(own.version());
      OriginState state =
          new OriginState(
              own.origin(),
              own.version(),
              timestamp,
              log,
              cells.toSetHash(),
              own.usage(),
              Truncation.within(own.pruning(), own.version(), timestamp));
      return new Restamping(first, floor - first + 1, count, state, checkpoints.moved());
    }
  }
}
