package io.parley.view.index;

import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.view.index.RemovalSet.Erasures;
import io.parley.view.index.RemovalSet.Expiries;
import io.parley.view.rows.Key;
import io.parley.view.rows.SortedRows;
import io.parley.view.rows.SortedRows.Row;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows that new erasures and expiries cover. It assumes that each result is committed, so
 * replace it after a failure.
 */
final class PendingRemovals {
  private static final int CHUNK = 64;

  /** What a chunk counts as, even if it has nothing to remove. */
  private static final int QUERY_ROWS = 16;

  private final SortedRows rows;
  private final Keys keys;
  private final Deque<ErasureCell> erasures = new ArrayDeque<>();
  private final Deque<Map.Entry<Part, ExpiryCell>> expiries = new ArrayDeque<>();
  private RemovalSet taken;

  /** Where the first erasure and the first expiry go on. */
  private @Nullable Key erasing;

  private @Nullable Key expiring;

  /**
   * @param applied the erasures that cover no row
   */
  PendingRemovals(SortedRows rows, Keys keys, Erasures applied) {
    this.rows = rows;
    this.keys = keys;
    this.taken = new RemovalSet(applied, Expiries.NONE);
  }

  /** The records that cover no row once nothing is pending. */
  RemovalSet taken() {
    return taken;
  }

  boolean isEmpty() {
    return erasures.isEmpty() && expiries.isEmpty();
  }

  /** Queues the records that are new. */
  void take(RemovalSet now, Set<Part> parts) {
    RemovalSet before = taken;
    taken = now;
    if (now.erasures() != before.erasures() && !parts.isEmpty()) {
      now.erasures().all.stream().filter(one -> !before.erasures().has(one)).forEach(erasures::add);
    }
    if (now.expiries() != before.expiries()) {
      for (Part part : parts) {
        ExpiryCell expiry = now.expiries().byPart.get(part);
        if (expiry != null && !expiry.equals(before.expiries().byPart.get(part))) {
          expiries.add(Map.entry(part, expiry));
        }
      }
    }
  }

  boolean isErasing() {
    return !erasures.isEmpty();
  }

  /** The next entries for {@link RowWriter#remove}, which have about {@code max} stored rows. */
  Map<Key, Optional<ErasureCell>> next(Set<Part> parts, int max) {
    Map<Key, Optional<ErasureCell>> found = new LinkedHashMap<>();
    for (int left = max; left > 0 && !isEmpty(); left -= QUERY_ROWS) {
      Optional<ErasureCell> erasure = Optional.ofNullable(erasures.peekFirst());
      List<ViewRow> covered = isErasing() ? erase(parts) : expire();
      for (ViewRow row : covered) {
        found.putIfAbsent(row.position(), erasure);
        left -= RowWriter.rowsOf(row.reading());
      }
    }
    return found;
  }

  private List<ViewRow> erase(Set<Part> parts) {
    ErasureCell erasure = erasures.getFirst();
    EntryRef entry = erasure.entry();
    List<Key> positions;
    if (entry != null) {
      List<Key> refs =
          parts.stream()
              .filter(part -> part.origin().equals(entry.origin()))
              .map(part -> keys.ref(part, entry.version()))
              .toList();
      positions = contents(rows.get(refs));
    } else {
      Key term = keys.keyed(erasure.target());
      List<Row> postings = rows.range(erasing == null ? term : erasing, term.end(), CHUNK);
      positions = postings.stream().map(row -> row.key().without(term)).toList();
      erasing = postings.size() < CHUNK ? null : postings.get(CHUNK - 1).key().next();
    }
    if (erasing == null) {
      erasures.removeFirst();
    }
    return read(positions, row -> row.isErasedBy(erasure));
  }

  private List<ViewRow> expire() {
    Part part = expiries.getFirst().getKey();
    ExpiryCell expiry = expiries.getFirst().getValue();
    Key end = keys.ref(part, expiry.upTo().version() + 1);
    List<Row> refs = rows.range(expiring == null ? keys.refs(part) : expiring, end, CHUNK);
    List<ViewRow> covered = read(contents(refs), row -> expiry.covers(row.stamp()));
    // Timestamps grow with versions, so no row is covered after one that is not.
    expiring = covered.size() < CHUNK ? null : refs.get(CHUNK - 1).key().next();
    if (expiring == null) {
      expiries.removeFirst();
    }
    return covered;
  }

  private static List<Key> contents(List<Row> refs) {
    return refs.stream().map(row -> new Key(row.content())).toList();
  }

  private List<ViewRow> read(List<Key> positions, Predicate<ViewRow> covered) {
    return rows.get(positions.stream().map(keys.rows()::plus).toList()).stream()
        .map(row -> ViewRow.decode(row.content()))
        .filter(covered)
        .toList();
  }
}
