package io.parley.persistence.lookup;

import java.io.IOException;
import java.util.List;
import org.apache.lucene.codecs.PostingsFormat;
import org.apache.lucene.codecs.bloom.BloomFilterFactory;
import org.apache.lucene.codecs.bloom.BloomFilteringPostingsFormat;
import org.apache.lucene.codecs.bloom.FuzzySet;
import org.apache.lucene.codecs.lucene912.Lucene912Codec;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.SegmentWriteState;
import org.apache.lucene.search.Sort;
import org.apache.lucene.search.SortField;
import org.apache.lucene.util.BytesRef;

/**
 * The two Lucene indexes, and how each stores its {@link Posting}s: one document per posting,
 * sorted by position within a segment. Keys have an index of their own, so that an erasure rewrites
 * only a few bytes for each entry.
 */
enum Documents {
  IDENTITIES("log.identities"),
  KEYS("log.keys");

  static final String HASH = "hash";
  static final String POSITION = "position";
  static final String TAG = "tag";
  static final String VERSION = "version";
  static final String TIMESTAMP = "timestamp";

  /**
   * The target rate of the Bloom filters. Lucene rounds a filter's size up to a power of two, which
   * gives 1.2 to 2.4 bytes for each id.
   */
  private static final float FALSE_POSITIVES = 0.01f;

  final String index;

  Documents(String index) {
    this.index = index;
  }

  void configure(IndexWriterConfig config) {
    config.setIndexSort(new Sort(new SortField(POSITION, SortField.Type.LONG)));
    if (this == IDENTITIES) {
      // Most ids are new, and the filters show that without reading a page.
      config.setCodec(
          new Lucene912Codec() {
            @Override
            public PostingsFormat getPostingsFormatForField(String field) {
              return new BloomFilteringPostingsFormat(
                  super.getPostingsFormatForField(field), new Filters());
            }
          });
    }
  }

  void add(IndexWriter writer, List<Posting> postings) throws IOException {
    // One set of fields is reused for all documents. The field of the hash refers to this term.
    BytesRef term = new BytesRef();
    Field hash = new StringField(HASH, term, Field.Store.NO);
    Field position = new NumericDocValuesField(POSITION, 0L);
    Field tag = new NumericDocValuesField(TAG, 0L);
    Field version = new NumericDocValuesField(VERSION, 0L);
    Field timestamp = new NumericDocValuesField(TIMESTAMP, 0L);
    List<Field> document =
        this == KEYS
            ? List.of(hash, position, tag)
            : List.of(hash, position, tag, version, timestamp);
    for (Posting posting : postings) {
      term.bytes = posting.hash().term().bytes;
      term.length = term.bytes.length;
      position.setLongValue(posting.position());
      tag.setLongValue(posting.tag());
      version.setLongValue(posting.version());
      timestamp.setLongValue(posting.timestamp());
      writer.addDocument(document);
    }
  }

  /** The first document at or after a position; the segment's size if there is none. */
  static int seek(LeafReader segment, long position) throws IOException {
    if (position(segment, 0) >= position) {
      return 0;
    }
    int low = 1;
    int high = segment.maxDoc();
    if (position(segment, high - 1) < position) {
      return high;
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (position(segment, middle) < position) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  static long position(LeafReader segment, int document) throws IOException {
    return value(DocValues.getNumeric(segment, POSITION), document);
  }

  /** The values can only move forward. A missing one is 0. */
  static long value(NumericDocValues values, int document) throws IOException {
    return values.advanceExact(document) ? values.longValue() : 0;
  }

  /**
   * Sizes each Bloom filter for its segment's number of documents, so none has to be shrunk or left
   * out as too full.
   */
  private static final class Filters extends BloomFilterFactory {
    @Override
    public FuzzySet getSetForField(SegmentWriteState state, FieldInfo field) {
      return FuzzySet.createOptimalSet(state.segmentInfo.maxDoc(), FALSE_POSITIVES);
    }

    @Override
    public FuzzySet downsize(FieldInfo field, FuzzySet filter) {
      return filter;
    }

    @Override
    public boolean isSaturated(FuzzySet filter, FieldInfo field) {
      return false;
    }
  }
}
