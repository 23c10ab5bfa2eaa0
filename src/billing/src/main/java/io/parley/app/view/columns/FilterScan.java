package io.parley.app.view.columns;

import io.parley.app.view.formula.Formula;
import io.parley.app.view.formula.Scope;
import io.parley.app.view.query.Filter;
import io.parley.json.Pointer;
import io.parley.json.UnreadableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies a query's filter to the counted rows of one segment, from their columns. It evaluates
 * each part of the filter once for each combination of values that the part reads. For one thread.
 */
final class FilterScan {

  /** The most combinations of values whose results one {@link Part} caches. */
  private static final int MAX_REMEMBERED = 16_384;

  enum Outcome {
    PASSED,
    SKIPPED,
    /** See {@link #failure}. */
    FAILED
  }

  private final Segment segment;
  private final Filter filter;
  private final FilterColumn[] columns = new FilterColumn[Filter.SITE + 1];
  private final List<Part> parts = new ArrayList<>();
  private final Scope scope;
  private String failure = "";

  FilterScan(Segment segment, Filter filter) throws IOException {
    this.segment = segment;
    this.filter = filter;
    Scope values = this::value;
    this.scope = values.in(filter.zone());
    for (Formula conjunct : filter.formula().conjuncts()) {
      parts.add(new Part(conjunct));
    }
    rewind();
  }

  /** Allows the next test to go back to any document. Otherwise the documents must ascend. */
  void rewind() throws IOException {
    for (FilterColumn column : columns) {
      if (column != null) {
        column.rewind();
      }
    }
  }

  Outcome test(int doc) throws IOException {
    for (int i = 0; i < parts.size(); i++) {
      Outcome outcome = parts.get(i).test(doc);
      if (outcome != Outcome.PASSED) {
        return outcome;
      }
    }
    return Outcome.PASSED;
  }

  /** Why the last test has failed. */
  String failure() {
    return failure;
  }

  private @Nullable Object value(Pointer name) {
    try {
      return columns[name.root()].value();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * One operand of the filter's outermost {@code and}, with a cache of its results. The codes of
   * the columns that it reads form a tuple, with two ints for each. {@code seen} numbers those
   * tuples, and {@code passed} has the result for each number. Errors are not cached.
   */
  private final class Part {
    private final Formula condition;
    private final FilterColumn[] reads;
    private final int[] tuple;
    private final CellTable seen;
    private final BitSet passed = new BitSet();

    Part(Formula condition) throws IOException {
      this.condition = condition;
      int[] roots = condition.paths().stream().mapToInt(Pointer::root).distinct().toArray();
      reads = new FilterColumn[roots.length];
      for (int i = 0; i < roots.length; i++) {
        if (columns[roots[i]] == null) {
          columns[roots[i]] = FilterColumn.of(segment, filter, roots[i]);
        }
        reads[i] = columns[roots[i]];
      }
      tuple = new int[2 * roots.length];
      seen = new CellTable(tuple.length);
    }

    Outcome test(int doc) throws IOException {
      boolean coded = true;
      for (int i = 0; i < reads.length; i++) {
        long code = reads[i].moveTo(doc);
        coded &= code != FilterColumn.NO_CODE;
        tuple[2 * i] = (int) code;
        tuple[2 * i + 1] = (int) (code >>> Integer.SIZE);
      }
      int known = coded ? seen.find(tuple) : -1;
      try {
        boolean holds = known < 0 ? condition.holds(scope) : passed.get(known);
        if (coded && known < 0 && seen.size() < MAX_REMEMBERED) {
          passed.set(seen.add(tuple), holds);
        }
        return holds ? Outcome.PASSED : Outcome.SKIPPED;
      } catch (UnreadableException e) {
        failure = String.valueOf(e.getMessage());
        return Outcome.FAILED;
      } catch (UncheckedIOException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
  }
}
