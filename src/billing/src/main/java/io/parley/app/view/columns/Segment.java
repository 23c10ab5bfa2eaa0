package io.parley.app.view.columns;

import io.parley.app.view.index.ViewRow.Status;
import io.parley.app.view.query.Match;
import io.parley.app.view.rows.Key;
import io.parley.app.view.words.WordIndex;
import io.parley.app.view.words.Words;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.lucene.index.CodecReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.SortedDocValues;
import org.apache.lucene.index.StoredFieldVisitor;
import org.apache.lucene.index.StoredFields;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.ConjunctionUtils;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.DocIdSetBuilder;
import org.jspecify.annotations.Nullable;

/** Finds and reads the documents of one Lucene segment that are not deleted. For one thread. */
final class Segment {
  /**
   * If the numbers of the wanted documents differ by less than this on average, several of them
   * probably share a compressed block; see {@link #contents(int[], int)}.
   */
  private static final int NEAR = 48;

  /** Gets documents in ascending order. */
  @FunctionalInterface
  interface Visitor {
    void visit(int doc, long time) throws IOException;
  }

  final LeafReader reader;
  final Budget budget;
  private final @Nullable Bits live;
  private @Nullable TimeBlocks times;
  private final Map<Words, WordIndex.Search> searches = new HashMap<>();

  Segment(LeafReader reader, Budget budget) {
    this.reader = reader;
    this.budget = budget;
    this.live = reader.getLiveDocs();
  }

  boolean isLive(int doc) {
    return live == null || live.get(doc);
  }

  NumericDocValues numbers(String column) throws IOException {
    return DocValues.getNumeric(reader, column);
  }

  SortedDocValues sorted(String column) throws IOException {
    return DocValues.getSorted(reader, column);
  }

  TimeBlocks times() throws IOException {
    if (times == null) {
      times = budget.sums.get(reader, TimeBlocks.class, TimeBlocks.class);
    }
    if (times == null) {
      times = new TimeBlocks(reader);
      budget.sums.put(reader, TimeBlocks.class, times, times.bytes());
    }
    return times;
  }

  /** The documents with all of these terms, deleted ones included; null if there is none. */
  @Nullable DocIdSetIterator matching(List<Key> terms) throws IOException {
    if (terms.isEmpty()) {
      return DocIdSetIterator.all(reader.maxDoc());
    }
    List<DocIdSetIterator> all = new ArrayList<>();
    for (Key term : terms) {
      PostingsEnum docs =
          reader.postings(new Term(Columns.TERMS, new BytesRef(term.bytes())), PostingsEnum.NONE);
      if (docs == null) {
        return null;
      }
      all.add(docs);
    }
    return all.size() == 1 ? all.get(0) : ConjunctionUtils.intersectIterators(all);
  }

  /** As {@link #matching(List)}, with the words too. The caller applies the filter. */
  @Nullable DocIdSetIterator matching(Match match) throws IOException {
    DocIdSetIterator docs = matching(match.terms());
    for (List<Key> choice : match.choices()) {
      DocIdSetIterator any = docs == null ? null : matchingAny(choice);
      if (docs == null || any == null) {
        return null;
      }
      docs = ConjunctionUtils.intersectIterators(List.of(docs, any));
    }
    Words words = match.words();
    if (docs == null || words == null) {
      return docs;
    }
    WordIndex.Search search = searches.get(words);
    if (search == null) {
      search = WordIndex.search(reader, words);
      searches.put(words, search);
    }
    DocIdSetIterator found = search.run();
    if (found == null) {
      return null;
    }
    return match.terms().isEmpty() && match.choices().isEmpty()
        ? found
        : ConjunctionUtils.intersectIterators(List.of(docs, found));
  }

  private @Nullable DocIdSetIterator matchingAny(List<Key> terms) throws IOException {
    if (terms.size() == 1) {
      return matching(terms);
    }
    DocIdSetBuilder any = new DocIdSetBuilder(reader.maxDoc());
    for (Key term : terms) {
      DocIdSetIterator docs = matching(List.of(term));
      if (docs != null) {
        any.add(docs);
      }
    }
    return any.build().iterator();
  }

  /** What {@link Document#words} has stored; null if nothing. */
  @Nullable String words(int doc) throws IOException {
    return reader.storedFields().document(doc, Set.of(Columns.WORDS)).get(Columns.WORDS);
  }

  TermsEnum names() throws IOException {
    return Terms.getTerms(reader, Columns.NAME).iterator();
  }

  /**
   * Visits those of some documents that are live and in a range of times.
   *
   * @param first the least document
   * @param end the document after the last
   * @param windows null unless the visitor needs only each document's window. It may then get any
   *     time of that window, which saves reading the times of most blocks
   */
  void forEach(
      @Nullable DocIdSetIterator docs,
      int first,
      int end,
      TimeRange range,
      @Nullable Windows windows,
      Visitor visitor)
      throws IOException {
    if (docs == null || !times().overlaps(range)) {
      return;
    }
    TimeBlocks blocks = times();
    NumericDocValues column = numbers(Columns.TIME);
    for (int doc = docs.advance(first); doc < end; doc = docs.docID()) {
      int block = doc >>> TimeBlocks.BITS;
      int next = Math.min(end, (block + 1) << TimeBlocks.BITS);
      if (!blocks.overlaps(block, range)) {
        docs.advance(next);
      } else if (windows != null && blocks.isInOneWindow(block, range, windows)) {
        visitAll(docs, next, blocks.earliest(block), visitor);
      } else {
        visitWithin(docs, next, column, range, visitor);
      }
    }
  }

  private void visitAll(DocIdSetIterator docs, int end, long time, Visitor visitor)
      throws IOException {
    for (int doc = docs.docID(); doc < end; doc = docs.nextDoc()) {
      if (isLive(doc)) {
        visitor.visit(doc, time);
      }
    }
  }

  private void visitWithin(
      DocIdSetIterator docs, int end, NumericDocValues times, TimeRange range, Visitor visitor)
      throws IOException {
    for (int doc = docs.docID(); doc < end; doc = docs.nextDoc()) {
      if (isLive(doc) && times.advanceExact(doc)) {
        long time = times.longValue();
        if (time >= range.from && time < range.to) {
          visitor.visit(doc, time);
        }
      }
    }
  }

  /** The contents of the first {@code count} of some ascending documents. */
  List<byte[]> contents(int[] docs, int count) throws IOException {
    List<byte[]> contents = new ArrayList<>(count);
    if (count > 0) {
      // Stored fields are compressed in blocks. Lucene's reader for merges keeps the last block
      // decompressed, which pays only if several of the documents share a block.
      boolean near = count > 4 && docs[count - 1] - docs[0] < (long) NEAR * count;
      StoredFields stored =
          near
              ? ((CodecReader) reader).getFieldsReader().getMergeInstance()
              : reader.storedFields();
      StoredFieldVisitor visitor =
          new StoredFieldVisitor() {
            @Override
            public Status needsField(FieldInfo field) {
              // The content is a document's first stored field, so nothing after it needs reading.
              return field.name.equals(Columns.CONTENT) ? Status.YES : Status.STOP;
            }

            @Override
            public void binaryField(FieldInfo field, byte[] value) {
              contents.add(value);
            }
          };
      for (int i = 0; i < count; i++) {
        stored.document(docs[i], visitor);
      }
    }
    return contents;
  }

  List<byte[]> contents(IntStream docs) throws IOException {
    int[] ascending = docs.filter(this::isLive).sorted().toArray();
    return contents(ascending, ascending.length);
  }
}
