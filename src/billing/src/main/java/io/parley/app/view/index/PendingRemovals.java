package io.parley.app.view.index;

import io.parley.app.view.columns.Newest;
import io.parley.app.view.columns.Snapshot;
import io.parley.app.view.columns.ViewIndex;
import io.parley.app.view.index.RemovalSet.Erasures;
import io.parley.app.view.index.RemovalSet.Expiries;
import io.parley.app.view.query.EntryOrder;
import io.parley.app.view.query.Match;
import io.parley.app.view.rows.Key;
import io.parley.app.view.rows.Part;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.Stamp;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A queue of the erasures and expiries that a build has yet to apply, which finds their rows a
 * batch at a time. It assumes that the caller removes each batch, so replace it after a failure.
 *
 * <p>Erasures go before expiries. Each sort of removal finds its rows in its own way:
 *
 * <ul>
 *   <li>The erasure of an entry looks up that one row.
 *   <li>The erasure of a key pages through the key's rows, the newest first. Some of them stay,
 *       such as those appended after the erasure, so it must remember its place in {@link
 *       #resumeAt}.
 *   <li>An expiry takes any rows of its origin and stream up to a version. None of them stays, so
 *       it needs no place: it searches again once the batch is removed.
 * </ul>
 */
final class PendingRemovals {
  /** What a search counts as, even if it finds nothing to remove. */
  private static final int SEARCH_WEIGHT = 16;

  /** A search takes no more rows than would fit the step if they had this weight. */
  private static final int ROW_WEIGHT = 16;

  /** The weight of an erased key's row. These are scattered, so each may cost a database read. */
  private static final int SCATTERED_ROW_WEIGHT = 128;

  /**
   * @param erasure null if the row has expired
   */
  record Removal(ViewRow row, @Nullable ErasureCell erasure) {}

  private final ViewIndex index;
  private final Deque<ErasureCell> erasures = new ArrayDeque<>();
  private final Deque<Map.Entry<Part, ExpiryCell>> expiries = new ArrayDeque<>();
  private RemovalSet taken;

  /** Where the search for the first erasure's key continues; null unless it is half done. */
  private @Nullable Key resumeAt;

  /**
   * @param applied the erasures whose rows are removed already
   */
  PendingRemovals(ViewIndex index, Erasures applied) {
    this.index = index;
    this.taken = new RemovalSet(applied, Expiries.NONE);
  }

  boolean isEmpty() {
    return erasures.isEmpty() && expiries.isEmpty();
  }

  /** The erasures that may still cover rows. */
  List<ErasureCell> erasures() {
    return List.copyOf(erasures);
  }

  /** Whether all queued expiries end at entries that the build has read. */
  boolean expiresOnlyWithin(VersionVector cursor) {
    return expiries.stream().allMatch(one -> one.getValue().upTo().isCoveredBy(cursor));
  }

  /** Queues the erasures that are new since the last call, and the new expiries of these parts. */
  @SuppressWarnings("ReferenceEquality") // The same object has the same records.
  void take(RemovalSet now, Set<Part> parts) {
    RemovalSet before = taken;
    taken = now;
    // Without parts, the index has no row to erase. Intake gives none to an erased entry.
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

  /**
   * The next rows for {@link RowWriter#remove}, which have about this weight.
   *
   * @param spared gets the rows that stay, because they have an erased key only in their payload
   */
  Collection<Removal> next(int weight, BiConsumer<ViewRow, ErasureCell> spared) {
    Map<Stamp, Removal> found = new LinkedHashMap<>();
    return index.read(
        snapshot -> {
          boolean mustRemoveFirst = false;
          for (int left = weight;
              left > 0 && !mustRemoveFirst && !isEmpty();
              left -= SEARCH_WEIGHT) {
            ErasureCell erasure = nextErasure();
            // The 1 ensures progress when less than one row's weight is left.
            int max = left / (erasure == null ? ROW_WEIGHT : SCATTERED_ROW_WEIGHT) + 1;
            List<ViewRow> rows =
                erasure == null ? expire(snapshot, max) : erase(snapshot, erasure, max, spared);
            for (ViewRow row : rows) {
              found.putIfAbsent(row.stamp(), new Removal(row, erasure));
              left -= RowWriter.weightOf(row.reading());
            }
            // A search that has filled its limit ends the batch. Another search for that expiry
            // would find the same rows again, because they are not removed yet.
            boolean filledLimit = rows.size() == max;
            // A key's search returns only the covered rows, so resumeAt tells whether it was full.
            // But resumeAt is also set while single entries go first, which do not end the batch.
            boolean keyUnfinished =
                resumeAt != null && (erasure == null || erasure.entry() == null);
            mustRemoveFirst = filledLimit || keyUnfinished;
          }
          return found.values();
        });
  }

  /**
   * The erasure to work on; null if only expiries are left. While a key's erasure is half done,
   * those of single entries go first, because queries can mask a key but must wait for those.
   */
  private @Nullable ErasureCell nextErasure() {
    return resumeAt == null
        ? erasures.peekFirst()
        : erasures.stream()
            .filter(one -> one.entry() != null)
            .findFirst()
            .orElseGet(erasures::getFirst);
  }

  /** Finds the next rows of an erasure, and takes it off the queue once its search is finished. */
  private List<ViewRow> erase(
      Snapshot snapshot, ErasureCell erasure, int max, BiConsumer<ViewRow, ErasureCell> spared)
      throws IOException {

    EntryRef entry = erasure.entry();
    List<ViewRow> rows;
    if (entry != null) {
      rows = Documents.rows(snapshot.named(List.of(Keys.row(entry.origin(), entry.version()))));
    } else {
      var query =
          new Newest.Query(
              Match.of(List.of(Keys.keyed(erasure.target()))),
              false,
              any -> true,
              Long.MIN_VALUE,
              Long.MAX_VALUE,
              EntryOrder.NEWEST);
      var start = resumeAt == null ? null : new EntryOrder.Place(null, resumeAt);
      rows = Documents.rows(Newest.find(snapshot, query, start, max));
      resumeAt = rows.size() < max ? null : rows.get(max - 1).position().next();
    }
    if (entry != null || resumeAt == null) {
      erasures.remove(erasure);
    }
    // A key's term also finds rows that the erasure does not cover, such as later ones, and those
    // that have the key only in their payload.
    Map<Boolean, List<ViewRow>> erased =
        rows.stream().collect(Collectors.partitioningBy(row -> row.isErasedBy(erasure)));
    erased.getOrDefault(false, List.of()).stream()
        .filter(row -> entry == null && !Objects.equals(row.entryKey(), row.reading().key()))
        .forEach(row -> spared.accept(row, erasure));
    return erased.getOrDefault(true, List.of());
  }

  private List<ViewRow> expire(Snapshot snapshot, int max) throws IOException {
    Part part = expiries.getFirst().getKey();
    ExpiryCell expiry = expiries.getFirst().getValue();
    long version = expiry.upTo().version();
    List<ViewRow> rows =
        Documents.rows(
            snapshot.upTo(
                Keys.part(part),
                Keys.row(part.origin(), 0),
                Keys.row(part.origin(), version),
                version,
                expiry.latest() == 0 ? Long.MAX_VALUE : expiry.latest(),
                max));
    if (rows.size() < max) {
      expiries.removeFirst();
    }
    // The fate of a row can depend on which of its copies are still there. So rows are removed in
    // the log's order, which is the same at all nodes, and not in the order of segments.
    return rows.stream().sorted(Comparator.comparingLong(row -> row.stamp().version())).toList();
  }
}
