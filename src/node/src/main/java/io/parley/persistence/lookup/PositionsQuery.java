package io.parley.persistence.lookup;

import java.io.IOException;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.search.ConstantScoreScorer;
import org.apache.lucene.search.ConstantScoreWeight;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Matches the documents at some positions, in one pass over each segment. Lucene's own query for a
 * range would search every segment for each of thousands of erased entries.
 */
final class PositionsQuery extends Query {
  /** Across a wider gap, a binary search is faster than reading on. */
  private static final int NEAR = 1024;

  private final Positions positions;

  PositionsQuery(Positions positions) {
    this.positions = positions;
  }

  private FixedBitSet documents(LeafReader segment) throws IOException {
    FixedBitSet matches = new FixedBitSet(segment.maxDoc());
    NumericDocValues values = DocValues.getNumeric(segment, Documents.POSITION);
    // The documents are sorted by position. This is the least position of the set that is not below
    // the current document's, or -1 before the first document.
    long wanted = -1;
    for (int at = 0; at < segment.maxDoc() && wanted != Positions.NONE; ) {
      long position = Documents.value(values, at);
      if (position > wanted) {
        wanted = positions.next(position);
      }
      if (position == wanted) {
        matches.set(at);
      }
      at = wanted - position > NEAR ? Documents.seek(segment, wanted) : at + 1;
    }
    return matches;
  }

  @Override
  public Weight createWeight(IndexSearcher searcher, ScoreMode mode, float boost) {
    return new ConstantScoreWeight(this, boost) {
      @Override
      public Scorer scorer(LeafReaderContext segment) throws IOException {
        FixedBitSet matches = documents(segment.reader());
        return new ConstantScoreScorer(
            this, score(), mode, new BitSetIterator(matches, matches.length()));
      }

      @Override
      public boolean isCacheable(LeafReaderContext segment) {
        return false;
      }
    };
  }

  @Override
  public void visit(QueryVisitor visitor) {
    visitor.visitLeaf(this);
  }

  @Override
  public String toString(String field) {
    return positions.ranges().size() + " ranges of positions";
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PositionsQuery that && positions.equals(that.positions);
  }

  @Override
  public int hashCode() {
    return positions.hashCode();
  }
}
