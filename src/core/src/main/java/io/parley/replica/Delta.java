package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.field.Checks;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An origin's cells in the version range ({@code from}, {@code to}]. Versions without a cell were
 * replaced.
 *
 * <p>Cells are in version order, all of this origin, with growing timestamps; sequences of entries
 * have no gap.
 *
 * @param from exclusive, from 0
 * @param to inclusive, at least {@code from}
 * @param head size and root of the log at {@code to}; null while the sender itself has more than
 *     {@code to}
 * @param start where the sender's log is cut, if that is after {@code from}
 * @param purged the sender's last purged tombstone, if that is after {@code from}
 */
public record Delta(
    Origin origin,
    long from,
    long to,
    List<Cell> cells,
    @Nullable LogHead head,
    @Nullable LogStart start,
    @Nullable Stamp purged) {

  /** A range in which the sender has pruned nothing. */
  public Delta(Origin origin, long from, long to, List<Cell> cells, @Nullable LogHead head) {
    this(origin, from, to, cells, head, null, null);
  }

  /** Refuses inconsistent values with an {@link IllegalArgumentException} that names them. */
  public Delta {
    Objects.requireNonNull(origin, "origin");
    cells = List.copyOf(cells);
    Checks.atLeast("from", from, 0);
    Checks.atLeast("to", to, from);
    Checks.version(to, 0);
    if (start != null && !start.origin().equals(origin)) {
      throw new IllegalArgumentException(
          "cut's origin: got " + start.origin() + ", want " + origin);
    }
    long version = from;
    long timestamp = -1;
    long sequence = -1;
    for (Cell cell : cells) {
      if (!cell.origin().equals(origin)) {
        throw new IllegalArgumentException(
            "cell's origin: got " + cell.origin() + ", want " + origin);
      }
      if (cell.version() <= version || cell.version() > to) {
        throw new IllegalArgumentException(
            "cell's version: got " + cell.version() + ", want in (" + version + ", " + to + "]");
      }
      if (cell.timestamp() <= timestamp) {
        throw new IllegalArgumentException(
            "cell's timestamp: got " + cell.timestamp() + ", want > " + timestamp);
      }
      if (cell instanceof Entry entry) {
        if (!entry.hasBody() && entry.absence() == null) {
          throw new IllegalArgumentException("body of " + entry + ": got none, want one");
        }
        if (sequence >= 0 && entry.sequence() != sequence + 1) {
          throw new IllegalArgumentException(
              "sequence: got " + entry.sequence() + ", want " + (sequence + 1));
        }
        sequence = entry.sequence();
      }
      version = cell.version();
      timestamp = cell.timestamp();
    }
  }

  /** Whether this delta follows the given version of its origin without a gap. */
  public boolean joins(long version) {
    return from <= version;
  }

  /** An upper bound of its size in a message, bytes. */
  public long weight() {
    long weight = (long) OVERHEAD_BYTES + (start == null ? 0 : LogStart.weight(start.size()));
    for (Cell cell : cells) {
      weight += cell.weight();
    }
    return weight;
  }

  /** An upper bound of what a delta needs in a message beside its cells. */
  public static final int OVERHEAD_BYTES = 200;

  /**
   * Splits this delta into ordered pieces. Each weighs at most {@code bytes} or holds a single
   * cell. Only the last piece has the head, and no piece has {@link #start} or {@link #purged}.
   */
  public List<Delta> cut(long bytes) {
    List<Delta> pieces = new ArrayList<>();
    long begin = from;
    int first = 0;
    long weight = OVERHEAD_BYTES;
    for (int i = 0; i < cells.size(); i++) {
      long added = cells.get(i).weight();
      if (i > first && (weight + added > bytes || i - first >= Limits.MAX_PAGE_CELLS)) {
        long end = cells.get(i - 1).version();
        pieces.add(new Delta(origin, begin, end, cells.subList(first, i), null));
        begin = end;
        first = i;
        weight = OVERHEAD_BYTES;
      }
      weight += added;
    }
    pieces.add(new Delta(origin, begin, to, cells.subList(first, cells.size()), head));
    return pieces;
  }

  /**
   * This delta and the one that begins where it ends, however large.
   *
   * @throws IllegalArgumentException if the next one does not continue this one
   */
  public Delta concat(Delta next) {
    if (next.from != to) {
      throw new IllegalArgumentException("from: got " + next.from + ", want " + to);
    }
    if (next.start != null && !next.start.equals(start)) {
      throw new IllegalArgumentException("The log of " + origin + " was cut between two pages");
    }
    List<Cell> both = new ArrayList<>(cells);
    both.addAll(next.cells);
    return new Delta(
        origin, from, next.to, both, next.head, start, next.purged == null ? purged : next.purged);
  }

  /** Whether some of its versions have no cell, because they were replaced. */
  public boolean skips() {
    return cells.size() < to - from;
  }
}
