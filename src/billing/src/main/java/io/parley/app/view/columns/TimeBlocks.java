package io.parley.app.view.columns;

import java.io.IOException;
import java.util.Arrays;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.search.DocIdSetIterator;

/** The earliest and latest time in each block of a segment's documents, so that scans can skip. */
final class TimeBlocks {

  /**
   * A document's number without this many low bits is its block's, so a block has 1024 documents.
   */
  static final int BITS = 10;

  private final long[] earliest;
  private final long[] latest;
  final long first;
  final long last;

  TimeBlocks(LeafReader segment) throws IOException {
    earliest = new long[(segment.maxDoc() >>> BITS) + 1];
    latest = new long[earliest.length];
    Arrays.fill(earliest, Long.MAX_VALUE);
    Arrays.fill(latest, Long.MIN_VALUE);
    NumericDocValues times = DocValues.getNumeric(segment, Columns.TIME);
    for (int doc = times.nextDoc(); doc != DocIdSetIterator.NO_MORE_DOCS; doc = times.nextDoc()) {
      long time = times.longValue();
      earliest[doc >>> BITS] = Math.min(earliest[doc >>> BITS], time);
      latest[doc >>> BITS] = Math.max(latest[doc >>> BITS], time);
    }
    first = Arrays.stream(earliest).min().orElseThrow();
    last = Arrays.stream(latest).max().orElseThrow();
  }

  boolean overlaps(TimeRange range) {
    return first < range.to && last >= range.from;
  }

  boolean overlaps(int block, TimeRange range) {
    return earliest[block] < range.to && latest[block] >= range.from;
  }

  /** Whether all times of a block are in the range, and in the same window. */
  boolean isInOneWindow(int block, TimeRange range, Windows windows) {
    return earliest[block] >= range.from
        && latest[block] < range.to
        && windows.start(earliest[block]) == windows.start(latest[block]);
  }

  long earliest(int block) {
    return earliest[block];
  }

  long bytes() {
    return 2L * Long.BYTES * earliest.length;
  }
}
