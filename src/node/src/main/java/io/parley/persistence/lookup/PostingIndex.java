package io.parley.persistence.lookup;

import io.parley.segment.SegmentIndex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;

/**
 * One index from hashes to {@link Posting}s. It joins three layers: the committed postings in
 * Lucene, the <b>frozen</b> updates that are being committed, and the <b>active</b> updates since
 * then. A removal in a newer layer hides the postings of the older ones.
 *
 * <p>Any thread may read without waiting for a commit. {@link #apply} and {@link #freeze} must not
 * run at once.
 */
final class PostingIndex {
  /**
   * A reader takes the layers before it takes Lucene's reader, and then reads from old to new. So
   * it may meet a posting twice, but misses none.
   *
   * @param frozen is being written to Lucene
   */
  private record Layers(RecentPostings frozen, RecentPostings active) {
    boolean hide(Posting stored) {
      return frozen.hides(stored.position()) || active.hides(stored.position());
    }

    /** The first {@code max} of the stored postings and those in memory, in order. */
    List<Posting> join(List<Posting> stored, ShortHash hash, Predicate<Posting> wanted, int max) {
      List<Posting> older =
          frozen.find(hash, one -> wanted.test(one) && !active.hides(one.position()));
      List<Posting> newer = active.find(hash, wanted);
      if (stored.isEmpty() && older.isEmpty() && newer.isEmpty()) {
        return List.of();
      }
      // The sort is stable, so of several postings at one position, the newest layer's is kept.
      List<Posting> all = new ArrayList<>();
      for (Posting one :
          Stream.of(newer, older, stored).flatMap(List::stream).sorted(Posting.ORDER).toList()) {
        if (all.size() < max
            && (all.isEmpty() || all.get(all.size() - 1).position() != one.position())) {
          all.add(one);
        }
      }
      return Collections.unmodifiableList(all);
    }
  }

  private static final int UNKNOWN_AT_ONCE = 4096;

  private final Documents documents;
  private final SegmentIndex segments;
  private volatile Layers layers = new Layers(new RecentPostings(), new RecentPostings());

  PostingIndex(Documents documents, SegmentIndex segments) {
    this.documents = documents;
    this.segments = segments;
  }

  SegmentIndex segments() {
    return segments;
  }

  void apply(Update update) {
    layers.active().apply(update);
  }

  /** Sets the updates so far aside for {@link #commit}. */
  void freeze() {
    layers = new Layers(layers.active(), new RecentPostings());
  }

  /** Moves the frozen updates to Lucene. After a failure the index must be opened again. */
  void commit(Map<String, String> data) throws IOException {
    Update update = layers.frozen().joined();
    if (!update.removed().isEmpty()) {
      segments.writer().deleteDocuments(new PositionsQuery(update.removed()));
    }
    documents.add(segments.writer(), update.added());
    segments.commit(data);
    layers = new Layers(new RecentPostings(), layers.active());
  }

  /** All postings of each hash, in order. It suits many hashes that have few postings or none. */
  List<List<Posting>> findEach(List<ShortHash> hashes) throws IOException {
    Layers recent = layers;
    List<BytesRef> terms = hashes.stream().map(ShortHash::term).toList();
    Map<ShortHash, List<Posting>> stored = new HashMap<>();
    segments.read(
        reader -> {
          for (LeafReaderContext leaf : reader.leaves()) {
            TermsEnum its = terms(leaf.reader());
            for (int i = 0; i < terms.size(); i++) {
              if (its.seekExact(terms.get(i))) {
                SegmentCursor cursor = new SegmentCursor(leaf.reader(), its, hashes.get(i), 0);
                while (cursor.advance()) {
                  if (!recent.hide(cursor.current())) {
                    stored
                        .computeIfAbsent(hashes.get(i), first -> new ArrayList<>())
                        .add(cursor.current());
                  }
                }
              }
            }
          }
          return stored;
        });
    return hashes.stream()
        .map(
            one ->
                recent.join(
                    stored.getOrDefault(one, List.of()), one, any -> true, Integer.MAX_VALUE))
        .toList();
  }

  /** The first {@code max} wanted postings of a hash in [{@code from}, {@code to}), in order. */
  List<Posting> find(ShortHash hash, long from, long to, Predicate<Posting> wanted, int max)
      throws IOException {
    Layers recent = layers;
    List<Posting> stored =
        segments.read(
            reader -> {
              Queue<SegmentCursor> cursors = cursors(reader, hash, from);
              List<Posting> found = new ArrayList<>();
              while (found.size() < max && !cursors.isEmpty()) {
                SegmentCursor least = cursors.remove();
                Posting posting = least.current();
                if (posting.position() >= to) {
                  break;
                }
                if (wanted.test(posting) && !recent.hide(posting)) {
                  found.add(posting);
                }
                if (least.advance()) {
                  cursors.add(least);
                }
              }
              return found;
            });
    // If Lucene alone has filled the page, postings in memory beyond its last one cannot be in it.
    long end = stored.isEmpty() || stored.size() < max ? to : stored.get(max - 1).position();
    return recent.join(
        stored,
        hash,
        one -> one.position() >= from && one.position() < end && wanted.test(one),
        max);
  }

  /** The first position from this one on whose hash is unknown, or {@link Positions#NONE}. */
  long nextUnknown(long from) throws IOException {
    List<Posting> first = find(Posting.UNKNOWN, from, Positions.NONE, any -> true, 1);
    return first.isEmpty() ? Positions.NONE : first.get(0).position();
  }

  /** All positions whose hashes are unknown. */
  Positions unknown() throws IOException {
    Positions all = new Positions();
    for (long from = 0; ; ) {
      List<Posting> some =
          find(Posting.UNKNOWN, from, Positions.NONE, any -> true, UNKNOWN_AT_ONCE);
      some.forEach(one -> all.add(one.position()));
      if (some.size() < UNKNOWN_AT_ONCE) {
        return all;
      }
      from = some.get(UNKNOWN_AT_ONCE - 1).position() + 1;
    }
  }

  private static Queue<SegmentCursor> cursors(DirectoryReader reader, ShortHash hash, long from)
      throws IOException {
    Queue<SegmentCursor> cursors =
        new PriorityQueue<>(Comparator.comparing(SegmentCursor::current, Posting.ORDER));
    for (LeafReaderContext leaf : reader.leaves()) {
      TermsEnum terms = terms(leaf.reader());
      if (terms.seekExact(hash.term())) {
        SegmentCursor cursor = new SegmentCursor(leaf.reader(), terms, hash, from);
        if (cursor.advance()) {
          cursors.add(cursor);
        }
      }
    }
    return cursors;
  }

  /** Up to {@code max} committed postings that are wanted, and the only ones of their hash. */
  List<Posting> scanSingles(Predicate<Posting> wanted, int max) throws IOException {
    return segments.read(
        reader -> {
          List<Posting> found = new ArrayList<>();
          for (LeafReaderContext leaf : reader.leaves()) {
            TermsEnum terms = terms(leaf.reader());
            while (found.size() < max && terms.next() != null) {
              ShortHash hash = ShortHash.of(terms.term());
              SegmentCursor cursor = new SegmentCursor(leaf.reader(), terms, hash, 0);
              if (cursor.advance()
                  && wanted.test(cursor.current())
                  && find(hash, 0, Positions.NONE, any -> true, 2).size() == 1) {
                found.add(cursor.current());
              }
            }
          }
          return found;
        });
  }

  private static TermsEnum terms(LeafReader segment) throws IOException {
    return Terms.getTerms(segment, Documents.HASH).iterator();
  }
}
