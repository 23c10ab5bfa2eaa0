package io.parley.view.index;

import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.view.index.RemovalSet.Erasures;
import io.parley.view.index.RemovalSet.Expiries;
import io.parley.view.index.SortedRows.Row;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows that new erasures and expiries cover. It assumes that each result is committed, so
 * replace it after a failure.
 */
final class PendingRemovals {
  private final SortedRows rows;
  private final Keys keys;
  private final Deque<ErasureCell> erasures = new ArrayDeque<>();
  private final Deque<Map.Entry<Part, ExpiryCell>> expiries = new ArrayDeque<>();
  private RemovalSet taken;

  /** Where the first erasure goes on. Earlier postings of its key are of rows that stay. */
  private @Nullable Key resume;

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

  /** The positions of the next rows to remove, after reading about {@code max} rows. */
  Set<Key> next(Set<Part> parts, int max) {
    Set<Key> found = new LinkedHashSet<>();
    for (int left = max; left > 0 && !isEmpty(); left--) {
      left -= erasures.isEmpty() ? expire(found, left) : erase(found, parts, left);
    }
    return found;
  }

  private int erase(Set<Key> found, Set<Part> parts, int max) {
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
      resume = null;
    } else {
      Key term = keys.keyed(erasure.target());
      List<Row> postings = rows.range(resume == null ? term : resume, term.end(), max);
      positions = postings.stream().map(row -> row.key().without(term)).toList();
      resume = postings.size() < max ? null : postings.get(max - 1).key().next();
    }
    if (resume == null) {
      erasures.removeFirst();
    }
    collect(positions, row -> row.isErasedBy(erasure), found);
    return positions.size();
  }

  private int expire(Set<Key> found, int max) {
    Part part = expiries.getFirst().getKey();
    ExpiryCell expiry = expiries.getFirst().getValue();
    List<Row> refs = rows.range(keys.refs(part), keys.ref(part, expiry.upTo().version() + 1), max);
    // Timestamps grow with versions, so no row is covered after one that is not.
    if (collect(contents(refs), row -> expiry.covers(row.stamp()), found) < max) {
      expiries.removeFirst();
    }
    return refs.size();
  }

  private static List<Key> contents(List<Row> refs) {
    return refs.stream().map(row -> new Key(row.content())).toList();
  }

  /** Returns how many of these rows are covered. */
  private int collect(List<Key> positions, Predicate<ViewRow> covered, Set<Key> found) {
    List<Key> matches =
        rows.get(positions.stream().map(keys.rows()::plus).toList()).stream()
            .map(row -> ViewRow.decode(row.content()))
            .filter(covered)
            .map(ViewRow::position)
            .toList();
    found.addAll(matches);
    return matches.size();
  }
}
