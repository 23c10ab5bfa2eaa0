package io.parley.persistence.cell;

import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Cell;
import io.parley.replica.Entry;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginPages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads one origin's cells after a version, in version order. Cells are log entries and named
 * values, which lie in different tables but share the origin's versions. If n1 appends an entry,
 * writes a register and appends again, its entries have the sequences 0 and 1, but the versions 1
 * and 3.
 *
 * <p>Use {@link #cells} for both sorts, {@link #entries} or {@link #named} for one, and {@link
 * #rows} to get at damaged named cells too. Each read ends at version {@code upTo}, and is limited
 * to {@code max} cells and about {@code bytes}. It first queries only the sizes, and then loads as
 * many values as fit, but at least one.
 */
public final class CellReader {

  /** A stored cell and the size of its value. */
  private record Sized(long version, long bytes) {}

  private final Origins origins;
  private final EntryTable table;
  private final long after;

  /**
   * The sequence of the first entry after {@link #after}. {@link #entrySizes} sets it, and {@link
   * #entryRows} relies on that.
   */
  private long firstSequence;

  private @Nullable LogTree tree;

  /**
   * Creates a reader for the transaction of {@code table}.
   *
   * @param table the origin's entries
   * @param after the version after which reading begins
   */
  public CellReader(Origins origins, EntryTable table, long after) {
    this.origins = origins;
    this.table = table;
    this.after = after;
  }

  /** All entries after a version, page by page. */
  public static OriginPages<Entry> entryPages(Origins origins, EntryTable table, long version) {
    return new OriginPages<>(
        (origin, after, upTo, max, bytes) ->
            new CellReader(origins, table, Math.max(after, version)).entries(upTo, max, bytes),
        table.origin(),
        Limits.MAX_VERSION);
  }

  public List<Entry> entries(long upTo, int max, long bytes) {
    List<Sized> sizes = entrySizes(upTo, max);
    return sizes.isEmpty()
        ? List.of()
        : within(entryRows(sizes, lastToLoad(sizes, max, bytes)), bytes);
  }

  /** All but the entries. */
  public List<NamedCell> named(long upTo, int max, long bytes) {
    return within(CellRow.cells(table.em(), origins, rows(upTo, max, bytes)), bytes);
  }

  /**
   * Returns a reader for later versions. A commit between the two queries of a read may replace all
   * the cells whose sizes were read. The read then goes on after them, because an empty result
   * would say that the range has no more cells.
   */
  private CellReader continuingAfter(long version) {
    return new CellReader(origins, table, version);
  }

  public List<Cell> cells(long upTo, int max, long bytes) {
    List<Sized> entries = entrySizes(upTo, max);
    List<Sized> named = namedSizes(upTo, max);
    List<Sized> sizes = new ArrayList<>(entries);
    sizes.addAll(named);
    if (sizes.isEmpty()) {
      return List.of();
    }
    long last = lastToLoad(sizes, max, bytes);
    List<Cell> cells = new ArrayList<>();
    if (hasAnyUpTo(entries, last)) {
      cells.addAll(entryRows(entries, last));
    }
    if (hasAnyUpTo(named, last)) {
      cells.addAll(namedRows(last, max));
    }
    if (cells.isEmpty()) {
      return continuingAfter(last).cells(upTo, max, bytes);
    }
    cells.sort(Comparator.comparingLong(Cell::version));
    return within(cells, bytes);
  }

  private static boolean hasAnyUpTo(List<Sized> sizes, long last) {
    return !sizes.isEmpty() && sizes.get(0).version() <= last;
  }

  /**
   * The last version to load, within {@code max} cells and until the values reach {@code bytes}.
   */
  private static long lastToLoad(List<Sized> sizes, int max, long bytes) {
    List<Sized> sorted = sizes.stream().sorted(Comparator.comparingLong(Sized::version)).toList();
    long sum = 0;
    long last = 0;
    for (int i = 0; i < Math.min(max, sorted.size()) && (i == 0 || sum < bytes); i++) {
      sum += sorted.get(i).bytes();
      last = sorted.get(i).version();
    }
    return last;
  }

  private LogTree tree() {
    if (tree == null) {
      tree = new LogTree(table);
    }
    return tree;
  }

  /**
   * The versions and sizes of the next entries, up to version {@code upTo}.
   *
   * <p>The range is found by the rows' versions, and a damaged version could hide its entry from a
   * reader, who would never ask for it again. So three sorts of rows are checked against the Merkle
   * tree. Suppose that the read is for the versions 6 to 10, and the row of version 7 is damaged:
   *
   * <ul>
   *   <li>If it now says 3, it may pass for the last row before the range. So that row is checked.
   *   <li>If it says 90, it seems to end the range. So the first row after the range is checked.
   *   <li>If it says 9, it leaves a gap. Named cells leave gaps too, so a gap alone is no damage,
   *       but the row after it is checked.
   * </ul>
   */
  private List<Sized> entrySizes(long upTo, int max) {
    long size = tree().size();
    firstSequence = Math.min(size, origins.sequenceAfter(table, after));
    // Sequences have no gaps, so the query scans only the wanted rows. An entry's version is
    // greater than its sequence, so upTo bounds the sequences too.
    long end = Math.min(Math.min(size, upTo), firstSequence + max);
    // Begin with the row before the range, if the table has one.
    long sequence = Math.max(table.first(), firstSequence - 1);
    List<Sized> sizes = new ArrayList<>();
    long previousVersion = after;
    for (EntryRow row : table.consecutiveHeaders(sequence, end)) {
      boolean beforeRange = sequence < firstSequence;
      boolean afterGap = row.version != previousVersion + 1;
      boolean afterRange = row.version > upTo;
      if (beforeRange || afterGap || afterRange) {
        tree().check(row);
      }
      if (afterRange) {
        return sizes;
      }
      if (!beforeRange) {
        sizes.add(new Sized(row.version, row.payloadBytes()));
        previousVersion = row.version;
      }
      sequence++;
    }
    // The rows have ended early, so the one at this sequence is missing.
    if (sequence < end) {
      throw table.damaged(sequence);
    }
    return sizes;
  }

  private List<Entry> entryRows(List<Sized> sizes, long upTo) {
    long count = sizes.stream().filter(one -> one.version() <= upTo).count();
    return tree().entries(firstSequence, firstSequence + count);
  }

  /** The rows of named cells, unchecked. */
  public List<CellRow> rows(long upTo, int max, long bytes) {
    List<Sized> sizes = namedSizes(upTo, max);
    if (sizes.isEmpty()) {
      return List.of();
    }
    long last = lastToLoad(sizes, max, bytes);
    List<CellRow> rows = selectNamed(CellRow.COLUMNS, CellRow::new, last, max);
    return rows.isEmpty() ? continuingAfter(last).rows(upTo, max, bytes) : rows;
  }

  private List<Sized> namedSizes(long upTo, int max) {
    // A tombstone's size is null, which reads as 0.
    return selectNamed(
        "id, size_bytes",
        row -> new Sized(OriginKey.number(row.getLong(1)), row.getInt(2)),
        upTo,
        max);
  }

  private List<NamedCell> namedRows(long upTo, int max) {
    return CellRow.cells(
        table.em(), origins, selectNamed(CellRow.COLUMNS, CellRow::new, upTo, max));
  }

  /** Plain SQL, because each snapshot reads all of these rows. */
  private <R> List<R> selectNamed(
      String columns, Statements.RowMapper<R> mapper, long upTo, int max) {
    return Statements.query(
        table.em(),
        "select "
            + columns
            + " from parley_cell where id > ? and id <= ? order by id fetch first ? rows only",
        mapper,
        OriginKey.of(table.originNo(), after),
        OriginKey.of(table.originNo(), upTo),
        max);
  }

  /** Takes cells until their total weight reaches {@code bytes}. */
  public static <C extends Cell> List<C> within(List<C> cells, long bytes) {
    long weight = 0;
    int count = 0;
    while (count < cells.size() && (count == 0 || weight < bytes)) {
      weight += cells.get(count).weight();
      count++;
    }
    return List.copyOf(cells.subList(0, count));
  }
}
