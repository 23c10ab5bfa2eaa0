package io.parley.app.view.columns;

import io.parley.app.view.query.Match;
import io.parley.app.view.rows.Key;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/**
 * A view's index at one moment. Its methods find documents and return their stored contents, from
 * which the caller decodes rows, in no particular order. For one thread, and valid only during
 * {@link ViewIndex#read}.
 */
public final class Snapshot {

  /** The most documents whose contents are handed to an action at once. */
  private static final int CHUNK = 2048;

  private static final LongPredicate ROWS = kind -> kind != Kind.TRACE.code;

  final List<Segment> segments;

  Snapshot(DirectoryReader reader, Budget budget) {
    segments = reader.leaves().stream().map(leaf -> new Segment(leaf.reader(), budget)).toList();
  }

  /** The rows whose identities begin with one of these 64-bit hashes. Check the whole identity. */
  public List<byte[]> withIdentities(long[] hashes) throws IOException {
    long[] ascending = hashes.clone();
    Arrays.sort(ascending);
    List<byte[]> found = new ArrayList<>();
    for (Segment segment : segments) {
      found.addAll(Identities.find(segment, ascending));
    }
    return found;
  }

  /**
   * The documents with these names. A <b>name</b> is the term that identifies one document, such as
   * a row's origin and version.
   */
  public List<byte[]> named(Collection<Key> names) throws IOException {
    Set<Key> ascending = new TreeSet<>(names);
    List<byte[]> found = new ArrayList<>();
    for (Segment segment : segments) {
      TermsEnum all = segment.names();
      IntStream.Builder docs = IntStream.builder();
      PostingsEnum postings = null;
      for (Key name : ascending) {
        if (all.seekExact(new BytesRef(name.bytes()))) {
          postings = all.postings(postings, PostingsEnum.NONE);
          drain(postings, docs);
        }
      }
      found.addAll(segment.contents(docs.build()));
    }
    return found;
  }

  /** Whether any document has words, even a deleted one. */
  public boolean hasWords() {
    return segments.stream()
        .anyMatch(one -> one.reader.getFieldInfos().fieldInfo(Columns.WORDS) != null);
  }

  /** The stored words of the row with this name; null if it has none. */
  @Nullable String words(Key name) throws IOException {
    for (Segment segment : segments) {
      DocIdSetIterator docs =
          segment.reader.postings(new Term(Columns.NAME, new BytesRef(name.bytes())));
      while (docs != null && docs.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
        if (segment.isLive(docs.docID())) {
          return segment.words(docs.docID());
        }
      }
    }
    return null;
  }

  /** Passes on all documents. A name can have several, because deleted ones keep theirs. */
  private static void drain(DocIdSetIterator docs, IntConsumer action) throws IOException {
    for (int doc = docs.nextDoc(); doc != DocIdSetIterator.NO_MORE_DOCS; doc = docs.nextDoc()) {
      action.accept(doc);
    }
  }

  /** Reads the rows of some times, in chunks. */
  public void forEachRow(Match match, long from, long to, Consumer<List<byte[]>> action)
      throws IOException {
    for (Segment segment : segments) {
      read(segment, segment.matching(match), new TimeRange(from, to), ROWS, action);
    }
  }

  /** Reads the rows that do not count, in chunks. */
  public void forEachUncounted(Consumer<List<byte[]>> action) throws IOException {
    TimeRange always = new TimeRange(Long.MIN_VALUE, Long.MAX_VALUE);
    for (Segment segment : segments) {
      read(
          segment,
          DocIdSetIterator.all(segment.reader.maxDoc()),
          always,
          kind -> kind == Kind.UNCOUNTED.code,
          action);
    }
  }

  /** Reads the traces with a term, in chunks. */
  public void forEachTrace(Key term, Consumer<List<byte[]>> action) throws IOException {
    TimeRange always = new TimeRange(Long.MIN_VALUE, Long.MAX_VALUE);
    for (Segment segment : segments) {
      read(segment, segment.matching(List.of(term)), always, ROWS.negate(), action);
    }
  }

  /** Reads the rows of some times whose names are from one up to before another, in chunks. */
  public void forEachNamed(Key first, Key end, long from, long to, Consumer<List<byte[]>> action)
      throws IOException {
    TimeRange range = new TimeRange(from, to);
    BytesRef stop = new BytesRef(end.bytes());
    for (Segment segment : segments) {
      TermsEnum names = segment.names();
      if (!segment.times().overlaps(range)
          || names.seekCeil(new BytesRef(first.bytes())) == TermsEnum.SeekStatus.END) {
        continue;
      }
      FixedBitSet docs = new FixedBitSet(segment.reader.maxDoc());
      PostingsEnum postings = null;
      for (BytesRef name = names.term();
          name != null && name.compareTo(stop) < 0;
          name = names.next()) {
        postings = names.postings(postings, PostingsEnum.NONE);
        drain(postings, docs::set);
      }
      read(segment, new BitSetIterator(docs, 0), range, ROWS, action);
    }
  }

  private static void read(
      Segment segment,
      @Nullable DocIdSetIterator docs,
      TimeRange range,
      LongPredicate ofKind,
      Consumer<List<byte[]>> action)
      throws IOException {
    NumericDocValues kinds = segment.numbers(Columns.KIND);
    int[] chunk = new int[Math.min(CHUNK, segment.reader.maxDoc())];
    int[] count = {0};
    segment.forEach(
        docs,
        0,
        segment.reader.maxDoc(),
        range,
        null,
        (doc, time) -> {
          if (kinds.advanceExact(doc) && ofKind.test(kinds.longValue())) {
            chunk[count[0]++] = doc;
          }
          if (count[0] == chunk.length) {
            action.accept(segment.contents(chunk, count[0]));
            count[0] = 0;
          }
        });
    if (count[0] > 0) {
      action.accept(segment.contents(chunk, count[0]));
    }
  }

  /**
   * Finds at most {@code max} rows that have a term, and whose version and timestamp are at most
   * the given ones. Expiry uses it with the term of one origin's stream. The term must select rows
   * of one origin only, because versions of different origins cannot be compared.
   *
   * @param first the name that the origin's row of version 0 would have
   * @param last the name that its row of {@code version} would have. The two names only serve to
   *     skip the segments that have no name between them
   */
  public List<byte[]> upTo(Key term, Key first, Key last, long version, long timestamp, int max)
      throws IOException {
    List<byte[]> found = new ArrayList<>();
    for (Segment segment : segments) {
      TermsEnum names = segment.names();
      if (names.seekCeil(new BytesRef(first.bytes())) == TermsEnum.SeekStatus.END
          || names.term().compareTo(new BytesRef(last.bytes())) > 0) {
        continue;
      }
      DocIdSetIterator docs = segment.matching(List.of(term));
      NumericDocValues versions = segment.numbers(Columns.VERSION);
      NumericDocValues timestamps = segment.numbers(Columns.TIMESTAMP);
      IntStream.Builder some = IntStream.builder();
      int left = max - found.size();
      while (docs != null && left > 0 && docs.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
        int doc = docs.docID();
        if (segment.isLive(doc)
            && versions.advanceExact(doc)
            && versions.longValue() <= version
            && timestamps.advanceExact(doc)
            && timestamps.longValue() <= timestamp) {
          some.add(doc);
          left--;
        }
      }
      found.addAll(segment.contents(some.build()));
    }
    return found;
  }

  /** The segments that have some of these times, in an order of their times. */
  static List<Segment> overlapping(
      List<Segment> segments, TimeRange range, Comparator<TimeBlocks> order) throws IOException {
    List<Map.Entry<TimeBlocks, Segment>> found = new ArrayList<>();
    for (Segment segment : segments) {
      if (segment.times().overlaps(range)) {
        found.add(Map.entry(segment.times(), segment));
      }
    }
    return found.stream().sorted(Map.Entry.comparingByKey(order)).map(Map.Entry::getValue).toList();
  }
}
