package io.parley.persistence.index;

import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.StoreException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/**
 * Finds the entries of some streams in one origin's log. The index stores <b>runs</b>, which are
 * ranges of consecutive entries of one stream; see {@link StreamRunRow}.
 *
 * @param streams the numbers of the selected streams
 */
record StreamRuns(EntryTable table, BitSet streams) {
  private static final String SELECT = "select first_id, last_id, stream_no from parley_stream_run";

  /** A query costs about as much as reading this many rows. */
  private static final int ROWS_PER_QUERY = 16;

  private record Run(long from, long to, int streamNo) {
    static Run of(ResultSet row) throws SQLException {
      return new Run(
          OriginKey.number(row.getLong(1)), OriginKey.number(row.getLong(2)) + 1, row.getInt(3));
    }

    Range within(long start, long end) {
      return new Range(Math.max(from, start), Math.min(to, end));
    }
  }

  /**
   * The first {@code max} runs in [{@code from}, {@code to}), cut to fit. Reads the runs of all
   * streams while that is cheaper than a query for each selected stream.
   */
  List<Range> find(long from, long to, int max) {
    List<Range> found = new ArrayList<>();
    // The budget is the number of rows that cost as much as the further queries of byStream. For a
    // single stream it is 1, which reads just the run that holds the first sequence.
    long budget = 1 + (streams.cardinality() - 1L) * ROWS_PER_QUERY;
    long next = from;
    for (long rows = max; budget > 0 && next < to && found.size() < max; rows *= 2) {
      List<Run> runs =
          Statements.query(
              table.em(),
              SELECT
                  + " where last_id >= ? and last_id <= ? order by last_id fetch first ? rows only",
              Run::of,
              id(next),
              StreamRunRow.openEnd(table.originNo()),
              Math.min(Math.min(rows, budget), to - next));
      if (runs.isEmpty()) {
        throw missing(next);
      }
      for (Run run : runs) {
        // The runs of all streams cover the log without a gap.
        if (run.from() > next) {
          throw missing(next);
        }
        if (next < to && found.size() < max && streams.get(run.streamNo())) {
          found.add(run.within(next, to));
        }
        next = run.to();
      }
      budget -= runs.size();
    }
    if (next < to && found.size() < max) {
      found.addAll(byStream(next, to, max - found.size()));
    }
    return found;
  }

  /**
   * Queries each selected stream, and keeps the first {@code max} runs of all. Once it has that
   * many, it asks only for earlier ones. A run must begin exactly at {@code from}, because the
   * query would miss one that begins before.
   */
  private Collection<Range> byStream(long from, long to, int max) {
    TreeMap<Long, Range> found = new TreeMap<>();
    for (int streamNo : streams.stream().toArray()) {
      List<Run> runs =
          Statements.query(
              table.em(),
              SELECT
                  + " where stream_no = ? and first_id >= ? and first_id < ?"
                  + " order by stream_no, first_id fetch first ? rows only",
              Run::of,
              streamNo,
              id(from),
              id(found.size() == max ? found.lastKey() : to),
              max);
      for (Run run : runs) {
        found.put(run.from(), run.within(from, to));
        if (found.size() > max) {
          found.pollLastEntry();
        }
      }
    }
    return found.values();
  }

  private long id(long sequence) {
    return OriginKey.of(table.originNo(), sequence);
  }

  private StoreException missing(long sequence) {
    return Selection.damagedIndex(table.origin(), sequence);
  }
}
