package io.parley.replica.internal.scan;

import io.parley.crdt.Origin;
import io.parley.replica.Cell;
import io.parley.replica.Store;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Reads several origins' cells from a store as one stream in (timestamp, origin, version) order, a
 * chunk at a time.
 *
 * <p>No cell comes before one that its writer had seen, because a write is stamped later than all
 * those (I4).
 */
public final class CellMerge<C extends Cell> {
  /** Smaller reads from the store cost more than they save. */
  public static final int MIN_READ_BYTES = 64 * 1024;

  /** Reads one origin's next cells, in version order. */
  public interface Source<C extends Cell> {
    List<C> read(Origin origin, long after, long upTo, int max, long bytes);
  }

  public static final Comparator<Cell> ORDER =
      Comparator.comparingLong(Cell::timestamp)
          .thenComparing(Cell::origin)
          .thenComparingLong(Cell::version);

  private final class OriginCursor {
    private final Origin origin;
    private final long upTo;
    private final ArrayDeque<C> chunk = new ArrayDeque<>();
    private long after;
    private final long earliest;

    OriginCursor(Origin origin, long after, long upTo, long earliest) {
      this.earliest = earliest;
      this.origin = origin;
      this.after = after;
      this.upTo = upTo;
    }

    /** Reads the next chunk if the last is used up, and returns whether a cell is left. */
    boolean fill() {
      if (chunk.isEmpty() && after < upTo) {
        chunk.addAll(source.read(origin, after, upTo, chunkCells, chunkBytes));
        if (!chunk.isEmpty()) {
          after = chunk.getLast().version();
        }
      }
      if (chunk.isEmpty()) {
        drained.add(origin);
      }
      return !chunk.isEmpty();
    }
  }

  private final Source<C> source;
  private final int chunkCells;
  private final long chunkBytes;

  /** The origins that have been read and have a cell left, ordered by that cell. */
  private final PriorityQueue<OriginCursor> opened =
      new PriorityQueue<>((a, b) -> ORDER.compare(a.chunk.peekFirst(), b.chunk.peekFirst()));

  /** The origins that have not been read yet, by the earliest timestamp that they may have. */
  private final PriorityQueue<OriginCursor> unopened =
      new PriorityQueue<>(Comparator.comparingLong(cursor -> cursor.earliest));

  private final List<Origin> drained = new ArrayList<>();
  private @Nullable C successor;

  public CellMerge(Source<C> source, int chunkCells, long chunkBytes) {
    this.source = source;
    this.chunkCells = chunkCells;
    this.chunkBytes = chunkBytes;
  }

  /**
   * Adds an origin's cells in ({@code after}, {@code upTo}]. They are read only when their time
   * comes.
   *
   * @param earliest as {@link Store#earliest}
   */
  public void add(Origin origin, long after, long upTo, long earliest) {
    if (earliest == Long.MAX_VALUE) {
      drained.add(origin);
    } else {
      unopened.add(new OriginCursor(origin, after, upTo, earliest));
    }
  }

  /** The origins that are known to have no cell left. */
  public List<Origin> drained() {
    return drained;
  }

  /** The next cell, without consuming it; null at the end. */
  public @Nullable C peek() {
    // An origin is first read when the merge reaches the time at which its cells may begin.
    while (!unopened.isEmpty()
        && (opened.isEmpty()
            || unopened.element().earliest <= opened.element().chunk.getFirst().timestamp())) {
      OriginCursor next = unopened.remove();
      if (next.fill()) {
        opened.add(next);
      }
    }
    OriginCursor first = opened.peek();
    return first == null ? null : first.chunk.peekFirst();
  }

  /** The cell that follows the one taken last, in the same origin; null if there is none. */
  public @Nullable C successor() {
    return successor;
  }

  /** Takes the cell that {@link #peek} returned. */
  public C take() {
    OriginCursor first = opened.remove();
    C cell = first.chunk.removeFirst();
    if (first.fill()) {
      opened.add(first);
    }
    successor = first.chunk.peekFirst();
    return cell;
  }
}
