package io.parley.persistence.lookup;

import java.io.IOException;
import java.util.Objects;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.Bits;
import org.jspecify.annotations.Nullable;

/** Reads the postings of one hash in one segment, in the order of their positions. */
final class SegmentCursor {
  private final ShortHash hash;
  private final PostingsEnum documents;
  private final @Nullable Bits live;
  private final NumericDocValues positions;
  private final NumericDocValues tags;
  private final NumericDocValues versions;
  private final NumericDocValues timestamps;

  /** The number of the Lucene document from which the next posting is searched. */
  private int next;

  private @Nullable Posting current;

  /**
   * Creates a cursor before the first posting.
   *
   * @param terms must be positioned at the hash
   * @param from the least position
   */
  SegmentCursor(LeafReader segment, TermsEnum terms, ShortHash hash, long from) throws IOException {
    this.hash = hash;
    documents = terms.postings(null, PostingsEnum.NONE);
    live = segment.getLiveDocs();
    positions = DocValues.getNumeric(segment, Documents.POSITION);
    tags = DocValues.getNumeric(segment, Documents.TAG);
    versions = DocValues.getNumeric(segment, Documents.VERSION);
    timestamps = DocValues.getNumeric(segment, Documents.TIMESTAMP);
    next = from == 0 ? 0 : Documents.seek(segment, from);
  }

  /** Moves to the next posting, and returns false if there is none. */
  boolean advance() throws IOException {
    for (int at = documents.advance(next);
        at != PostingsEnum.NO_MORE_DOCS;
        at = documents.nextDoc()) {
      if (live == null || live.get(at)) {
        next = at + 1;
        current =
            new Posting(
                hash,
                Documents.value(positions, at),
                (int) Documents.value(tags, at),
                Documents.value(versions, at),
                Documents.value(timestamps, at));
        return true;
      }
    }
    return false;
  }

  Posting current() {
    return Objects.requireNonNull(current);
  }
}
