package io.parley.app.view.columns;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.query.Extent;
import io.parley.app.view.query.Label;
import io.parley.app.view.query.Shape;
import io.parley.app.view.rows.IdSet;
import io.parley.merkle.Hash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.SortedSetDocValues;
import org.apache.lucene.util.ArrayUtil;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.BytesRefHash;
import org.jspecify.annotations.Nullable;

/**
 * Counts the distinct texts of one {@code unique} value in each of some groups, exactly. Each text
 * gets a number, and each group has an {@link IdSet} of those. If they outgrow their limits, it
 * throws a {@link FullException}, and the caller tries fewer groups. For one thread.
 */
public final class Distinct {

  /**
   * A text of this many bytes or more is kept as so many bytes of its SHA-256. A text that is kept
   * whole is shorter, and so never equals a hash.
   */
  private static final int HASH_BYTES = 16;

  private static final long MAX_SET_BYTES = 32 << 20;

  /** A {@link Pass} empties its buffer at this many pairs, which take 4 MiB. */
  private static final int MAX_PAIRS = 1 << 19;

  /** The groups have more values than fit in memory together. */
  public static final class FullException extends RuntimeException {
    private static final long serialVersionUID = 1;

    FullException() {
      super(null, null, false, false);
    }
  }

  private final ViewDefinition view;
  private final int index;

  /** Numbers the texts. */
  private final BytesRefHash texts = new BytesRefHash();

  /** Null for a group that has had no row. */
  private final @Nullable IdSet[] sets;

  private long setBytes;

  /**
   * The buffer that each {@link Pass} uses in turn. A group's number is at each even index, and a
   * text's ordinal in the segment follows it.
   */
  private int[] pairs = new int[0];

  /**
   * @param index the value's position in the definition
   * @param groups the number of groups
   */
  public Distinct(ViewDefinition view, int index, int groups) {
    this.view = view;
    this.index = index;
    this.sets = new IdSet[groups];
  }

  /** Empty if the group has had no row. */
  public OptionalInt count(int group) {
    IdSet set = sets[group];
    return set == null ? OptionalInt.empty() : OptionalInt.of(set.size());
  }

  /** Adds the texts of one row. */
  public void add(int group, List<String> some) {
    int[] ids = some.stream().mapToInt(text -> idOf(new BytesRef(text.getBytes(UTF_8)))).toArray();
    add(group, ids, 0, ids.length);
  }

  /**
   * Adds the rows from one time up to before another, and returns how many it has read.
   *
   * @param groups gives the numbers of a cell's groups
   */
  public long add(
      Snapshot snapshot,
      Shape shape,
      long from,
      long to,
      Extent extent,
      Function<Label, int[]> groups)
      throws IOException {
    Windows windows = new Windows(view, shape.window());
    long rows = 0;
    for (Segment segment : snapshot.segments) {
      if (segment.times().overlaps(new TimeRange(from, to))) {
        CellScan scan = new CellScan(segment, view, shape, windows, from, to);
        scan.narrow(extent);
        Pass pass = new Pass(segment, scan, groups);
        rows += scan.run(pass);
        pass.flush();
      }
    }
    return rows;
  }

  private IdSet setOf(int group) {
    IdSet set = sets[group];
    if (set == null) {
      set = new IdSet();
      sets[group] = set;
    }
    return set;
  }

  private int idOf(BytesRef text) {
    int id =
        texts.add(
            text.length < HASH_BYTES
                ? text
                : new BytesRef(Hash.sha256(Columns.copy(text)).bytes(), 0, HASH_BYTES));
    if (texts.size() > ViewLimits.UNIQUE) {
      throw new FullException();
    }
    // BytesRefHash returns -(id + 1) for a text that it has already.
    return id < 0 ? -id - 1 : id;
  }

  private void add(int group, int[] ids, int from, int to) {
    IdSet set = setOf(group);
    setBytes -= set.bytes();
    for (int i = from; i < to; i++) {
      set.add(ids[i]);
    }
    setBytes += set.bytes();
    if (setBytes > MAX_SET_BYTES) {
      throw new FullException();
    }
  }

  /** Collects pairs of a group and an ordinal, so that the dictionary is then read in order. */
  private final class Pass implements CellScan.Visitor {
    private final CellScan scan;
    private final Function<Label, int[]> groups;
    private final SortedSetDocValues column;
    private final List<int[]> groupsOfCells = new ArrayList<>();

    private int used;

    Pass(Segment segment, CellScan scan, Function<Label, int[]> groups) throws IOException {
      this.scan = scan;
      this.groups = groups;
      this.column = DocValues.getSortedSet(segment.reader, Columns.VALUES.get(index));
    }

    @Override
    public void visit(int cell, int doc) throws IOException {
      // This is the cell's first row. Its groups get their sets now, so that a group whose rows
      // all lack the value counts 0 instead of having no figure.
      if (cell == groupsOfCells.size()) {
        groupsOfCells.add(groups.apply(scan.label(cell)));
        for (int group : groupsOfCells.get(cell)) {
          setOf(group);
        }
      }
      int[] its = groupsOfCells.get(cell);
      if (its.length == 0 || !column.advanceExact(doc)) {
        return;
      }
      for (int left = column.docValueCount(); left > 0; left--) {
        int ordinal = Math.toIntExact(column.nextOrd());
        pairs = ArrayUtil.grow(pairs, used + 2 * its.length);
        for (int group : its) {
          pairs[used++] = group;
          pairs[used++] = ordinal;
        }
      }
      if (used >= 2 * MAX_PAIRS) {
        flush();
      }
    }

    @Override
    public void full() {
      groupsOfCells.clear();
    }

    /** Fills one set after another, because the sets together exceed the processor's cache. */
    void flush() throws IOException {
      if (used == 0) {
        return;
      }
      // This is a counting sort by group. After byGroup, next[group] is the end of that group's
      // ids, and so the start of the following group's.
      int[] next = startsOfGroups();
      int[] ids = byGroup(idsOfOrdinals(), next);
      for (int group = 0, from = 0; group < sets.length; from = next[group++]) {
        if (from < next[group]) {
          add(group, ids, from, next[group]);
        }
      }
      used = 0;
    }

    /** Where each group's pairs begin once they are sorted. */
    private int[] startsOfGroups() {
      int[] starts = new int[sets.length + 1];
      for (int at = 0; at < used; at += 2) {
        starts[pairs[at] + 1]++;
      }
      for (int group = 1; group < sets.length; group++) {
        starts[group] += starts[group - 1];
      }
      return starts;
    }

    /** Sorts the pairs' ids by group, and moves each group's start to its end. */
    private int[] byGroup(int[] idsOfOrdinals, int[] next) {
      int[] ids = new int[used / 2];
      for (int at = 0; at < used; at += 2) {
        ids[next[pairs[at]]++] = idsOfOrdinals[pairs[at + 1]];
      }
      return ids;
    }

    /**
     * Maps the ordinals in the buffer to the numbers of their texts. The first loop marks them with
     * 1, so that the second can look each up once, in the dictionary's order.
     */
    private int[] idsOfOrdinals() throws IOException {
      int[] ids = new int[Math.toIntExact(column.getValueCount())];
      for (int at = 1; at < used; at += 2) {
        ids[pairs[at]] = 1;
      }
      for (int ordinal = 0; ordinal < ids.length; ordinal++) {
        if (ids[ordinal] == 1) {
          ids[ordinal] = idOf(column.lookupOrd(ordinal));
        }
      }
      return ids;
    }
  }
}
