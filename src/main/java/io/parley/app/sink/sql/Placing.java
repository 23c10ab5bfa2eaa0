package io.parley.app.sink.sql;

import io.parley.app.sink.NodeLog;
import io.parley.app.view.Sighting;
import io.parley.app.view.index.RemovalSet;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.index.ViewRow.Identified;
import io.parley.app.view.index.ViewRow.Status;
import io.parley.app.view.rows.Key;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes rows whose ids may be taken. Of the entries with one identity, a view's table gets those
 * that the view counts. The first has the identity's id, and each further event one of its own. For
 * one use.
 */
final class Placing {
  private final Table table;
  private final Rows rows;
  private final NodeLog log;
  private final Map<Key, List<ViewRow>> copies;
  private final VersionVector cursor;

  /** The rows that were looked up, as they will be after the write. */
  private final Map<String, Stored> present = new HashMap<>();

  private final Set<String> stored = new HashSet<>();
  private final Map<String, Rows.Source> written = new LinkedHashMap<>();
  private boolean overruled;

  /**
   * @param copies the view's rows with the identities of the entries
   * @param cursor the table's position after the write
   */
  Placing(
      Table table, Rows rows, NodeLog log, Map<Key, List<ViewRow>> copies, VersionVector cursor) {
    this.table = table;
    this.rows = rows;
    this.log = log;
    this.copies = copies;
    this.cursor = cursor;
  }

  /** Returns whether an id was taken. */
  boolean write(List<Rows.Source> all) throws SQLException {
    RemovalSet.Expiries expiries = log.removals().expiries();
    Map<String, Long> latest = new HashMap<>();
    List<List<String>> ids = new ArrayList<>();
    for (Rows.Source source : all) {
      long expired =
          latest.computeIfAbsent(
              source.entry().stream(), stream -> expiries.latest(one -> one.name().equals(stream)));
      ids.add(expired > 0 && mayLackRivals(source, expired) ? allIds(source, all) : ids(source));
    }
    table
        .find(ids.stream().flatMap(List::stream).distinct().toList())
        .forEach(row -> present.put(row.id(), row));
    stored.addAll(present.keySet());
    for (int i = 0; i < all.size(); i++) {
      Rows.Source source = all.get(i);
      if (source.isReadable() && rows.hasRivals(source)) {
        placeEvent(source, ids.get(i));
      } else if (source.isReadable()) {
        place(source);
      }
    }
    for (int i = 0; i < all.size(); i++) {
      dropBeaten(copiesOf(all.get(i)), ids.get(i));
    }
    for (String id : stored) {
      if (!present.containsKey(id)) {
        table.delete(id);
      }
    }
    table.update(written.values().stream().filter(row -> stored.contains(row.id())).toList());
    table.insert(written.values().stream().filter(row -> !stored.contains(row.id())).toList());
    return !stored.isEmpty() || written.size() < all.size();
  }

  /** Whether a row whose entry the view lacks has kept out an entry that the view counts. */
  boolean hasOverruledView() {
    return overruled;
  }

  private List<ViewRow> copiesOf(Rows.Source source) {
    return rows.hasRivals(source)
        ? copies.getOrDefault(ViewRow.identityOf(source.entry()), List.of())
        : List.of();
  }

  /** The ids under which the table may have the entry or its rivals. */
  private List<String> ids(Rows.Source source) {
    if (!rows.hasRivals(source)) {
      return List.of(source.id());
    }
    Stream<String> further =
        Stream.concat(Stream.of(source.reading()), copiesOf(source).stream().map(ViewRow::reading))
            .filter(reading -> reading.rejection() == null)
            .map(reading -> rows.furtherId(source.id(), reading));
    return Stream.concat(Stream.of(source.id()), further).distinct().toList();
  }

  /** Whether a rival may have expired, so that the view no longer names its row. */
  private boolean mayLackRivals(Rows.Source source, long expired) {
    if (!rows.hasRivals(source)) {
      return false;
    }
    long retention =
        copiesOf(source).stream()
            .flatMap(row -> Stream.ofNullable(row.identified()))
            .mapToLong(one -> one.window().retention())
            .max()
            .orElse(Long.MAX_VALUE);
    return source.entry().timestamp() - expired <= retention;
  }

  /** As {@link #ids}, with those of all events of the identity in the table and in this write. */
  private List<String> allIds(Rows.Source source, List<Rows.Source> all) throws SQLException {
    Set<String> ids = new LinkedHashSet<>(table.idsBeginning(source.id()));
    all.stream().filter(one -> one.id().equals(source.id())).forEach(one -> ids.addAll(ids(one)));
    return List.copyOf(ids);
  }

  private List<Stored> rowsAt(List<String> ids) {
    return ids.stream().map(present::get).filter(Objects::nonNull).toList();
  }

  /** Of two equal entries, the earlier one stays. An entry that is sent again mends its own row. */
  private void place(Rows.Source source) {
    Stored row = present.get(source.id());
    if (row == null || row.isDetached() || !isEarlier(row, source)) {
      put(source);
    }
  }

  private static boolean isEarlier(Stored row, Rows.Source source) {
    return row.number(Rows.APPENDED) < source.entry().timestamp();
  }

  private void placeEvent(Rows.Source source, List<String> ids) {
    EntryRef ref = EntryRef.of(source.entry());
    List<ViewRow> inView = copiesOf(source);
    // The view lacks an entry that has expired since it was read.
    ViewRow own = inView.stream().filter(one -> one.ref().equals(ref)).findFirst().orElse(null);
    if (own != null && own.status() != Status.COUNTED) {
      return;
    }
    String further = rows.furtherId(source.id(), source.reading());
    List<Stored> found = rowsAt(ids);
    Optional<Stored> mine = found.stream().filter(row -> row.isOf(ref)).findFirst();
    if (mine.isPresent()) {
      put(source.withId(mine.get().id()));
      return;
    }
    Identified identified =
        own == null ? rows.identified(source, log.windowOf(source.entry())) : own.identified();
    String taken = null;
    for (Stored row : found) {
      Status status = statusOf(row, inView);
      boolean same =
          row.id().equals(further)
              || rows.isSameEvent(row, source.reading())
              || rows.isRepeatedBy(row, source);
      boolean rival =
          same || (status == null ? isRival(row, identified) : status != Status.COUNTED);
      boolean stands =
          status == null
              ? !row.isDetached() && isEarlier(row, source)
              : status == Status.COUNTED && own == null;
      if (rival && stands) {
        overruled = true;
        return;
      }
      // A row under a further id must stay with its event, or a later repeat would not find it.
      if (rival
          && status != Status.COUNTED
          && (same || (taken == null && row.id().equals(source.id())))) {
        taken = row.id();
      }
    }
    if (taken == null) {
      taken = present.containsKey(source.id()) ? further : source.id();
    }
    put(source.withId(taken));
  }

  /** Null if the view does not have the row's entry. */
  private static @Nullable Status statusOf(Stored row, List<ViewRow> inView) {
    return inView.stream()
        .filter(one -> row.isOf(one.ref()))
        .map(ViewRow::status)
        .findFirst()
        .orElse(null);
  }

  /**
   * Whether the view would take a row of another event for a rival, if it still had that entry. A
   * row does not say when a site appended its entry, so there the id counts as reused.
   */
  static boolean isRival(Stored row, @Nullable Identified entry) {
    if (entry == null || row.text(Rows.SITE) != null) {
      return false;
    }
    Sighting own = entry.sighting();
    return row.stamp()
        .map(
            stamp ->
                new Sighting(
                    ~own.event(),
                    ~own.content(),
                    stamp.origin().node().hashCode(),
                    stamp.timestamp()))
        .filter(other -> entry.status(List.of(other)) != Status.COUNTED)
        .isPresent();
  }

  /** Drops the rows that the view no longer counts, unless an entry to come may take them over. */
  private void dropBeaten(List<ViewRow> inView, List<String> ids) {
    if (inView.stream()
        .anyMatch(one -> one.status() == Status.COUNTED && !one.ref().isCoveredBy(cursor))) {
      return;
    }
    for (Stored row : rowsAt(ids)) {
      Status status = statusOf(row, inView);
      if (status != null && status != Status.COUNTED) {
        present.remove(row.id());
        written.remove(row.id());
      }
    }
  }

  private void put(Rows.Source source) {
    Stored next = Stored.of(source, table.columns());
    Stored before = present.put(source.id(), next);
    if (before == null || !before.differences(next, table.names()).isEmpty()) {
      written.put(source.id(), source);
    }
  }
}
