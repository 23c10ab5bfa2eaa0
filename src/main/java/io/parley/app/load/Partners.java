package io.parley.app.load;

import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Line;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Ties stored events to the rows of a file that have their ids. A row belongs to its
 * <b>partner</b>, whatever their content. An event that was stored without that id is a partner too
 * if it has the row's values in the id's columns, so a stream may get those columns late.
 */
final class Partners {
  /** The columns that the file lacks, of the partners that differ from their rows. */
  final Set<String> lackedColumns = new LinkedHashSet<>();

  /** Whether a partner has another key than the {@code --key} of this load. */
  boolean hasOtherKey;

  private final FileRows file;
  private final LoadOptions options;

  /** The {@link FileRows#cells} of each partner as it was loaded, by the hash of its id. */
  private final HashTable cells = new HashTable();

  /** The {@link FileRows#number}s of those partners. */
  private final HashTable numbers = new HashTable();

  /** How many rows with each hash have such a partner. */
  private final HashTable rows = new HashTable();

  /** Those of them that differ from their row, or that a person has corrected. */
  private final Map<String, Event> differing = new HashMap<>();

  /** The partners that lack the id, by their {@link FileRows#number}. */
  private final Map<Long, Event> byColumns = new HashMap<>();

  /** Further events with the number of a partner, which make its row count twice. */
  private final List<Event> surplus = new ArrayList<>();

  /** The events with a {@link NumberedId} that equal no row. A changed row may yet claim one. */
  private final Map<String, Event> unclaimed = new LinkedHashMap<>();

  private final HashTable equalRows = new HashTable();
  private boolean empty = true;

  Partners(FileRows file, LoadOptions options) {
    this.file = file;
    this.options = options;
  }

  /**
   * Returns whether a row has the event's id. {@link RowMatching} may give a row any of the
   * numbered ids, so it then takes every event that has an id.
   */
  boolean matchById(Event event) {
    String id = event.id();
    boolean renumbers = options.matchesByContent();
    long row = id == null ? 0 : file.rowWith(HashTable.hash(id));
    long number = file.number(event.asLoaded());
    // A row with a placeholder has no number, and is matched by its content whatever its id is.
    if (id == null || (row == 0 && (!renumbers || number == 0))) {
      return false;
    }
    long hash = file.hash(event.asLoaded());
    boolean same = renumbers ? equalRows.get(hash) < file.count(hash) : hash == row;
    if (!renumbers) {
      rows.put(row, rows.get(row) + 1);
    } else if (same) {
      equalRows.put(hash, equalRows.get(hash) + 1);
    } else if (!event.fields().isEmpty() && file.covers(event.asLoaded())) {
      unclaimed.put(id, event);
    }
    if ((!same || !event.original().isEmpty()) && (row != 0 || file.rowWith(number) != 0)) {
      differing.put(id, event);
      note(event);
    }
    numbers.put(number, 1);
    cells.put(HashTable.hash(id), FileRows.cells(event.key(), event.asLoaded()));
    empty = false;
    return true;
  }

  private void note(Event event) {
    String key = options.text(Option.KEY);
    lackedColumns.addAll(file.lackedColumns(event.asLoaded()));
    hasOtherKey |= key != null && event.key() != null && !key.equals(event.key());
  }

  /** Whether one row has the event's values in the columns that the user has named. */
  boolean mayMatch(Event event) {
    return options.has(Option.ID_FIELD)
        && !options.has(Option.ROW_IDS, Option.LINES)
        && file.rowWith(file.number(event.asLoaded())) != 0
        && file.isRelated(event, event.asLoaded());
  }

  /** Takes an event that {@link #mayMatch}. */
  void matchByColumns(Event event) {
    byColumns.merge(
        file.number(event.asLoaded()),
        event,
        (earlier, next) -> {
          surplus.add(rank(next) > rank(earlier) ? earlier : next);
          return rank(next) > rank(earlier) ? next : earlier;
        });
    note(event);
    empty = false;
  }

  /** The best partner counts, equals its row, and has a person's correction. */
  private int rank(Event event) {
    Map<?, ?> row = event.asLoaded();
    return (event.fields().isEmpty() ? 0 : 4)
        + (file.hash(row) == file.rowWith(file.number(row)) ? 2 : 0)
        + (event.original().isEmpty() ? 0 : 1);
  }

  boolean isEmpty() {
    return empty;
  }

  /** How many rows with this hash belong to the event with their id. */
  long rowsWith(long hash) {
    return rows.get(hash);
  }

  /** Whether an event with a numbered id equals the rows with this hash. */
  boolean hasEqual(long hash) {
    return equalRows.get(hash) != 0;
  }

  boolean has(Line line) {
    return cellsOf(line) != 0 || withoutId(line) != null;
  }

  private long cellsOf(Line line) {
    String id = line.id();
    return id == null ? 0 : cells.get(HashTable.hash(id));
  }

  /** The row's partner if that lacks its id; or null. */
  @Nullable Event withoutId(Line line) {
    return byColumns.isEmpty() || cellsOf(line) != 0
        ? null
        : byColumns.get(file.number(line.fields()));
  }

  /** The row's partner; null if it has none, or one with its id and values. */
  @Nullable Event of(Line line) {
    return differing.containsKey(line.id()) ? differing.get(line.id()) : withoutId(line);
  }

  /** Whether its partner was loaded with the row's values. */
  boolean hasSameValues(Line line) {
    Event partner = of(line);
    return partner == null
        ? cellsOf(line) != 0 && !options.matchesByContent()
        : file.hash(partner.asLoaded()) == file.hash(line.fields());
  }

  /** Whether it was loaded with the row's key and cells, perhaps in another order. */
  boolean hasSameCells(Line line) {
    Event partner = withoutId(line);
    return FileRows.cells(line.key(), line.fields())
        == (partner == null ? cellsOf(line) : FileRows.cells(partner.key(), partner.asLoaded()));
  }

  /** Records that a row of the file is stored under this id. */
  void claim(@Nullable String id) {
    unclaimed.remove(id);
  }

  /** Returns the events that count and are left over after the file's last row. */
  Collection<Event> unclaimed() {
    List<Event> all = new ArrayList<>(unclaimed.values());
    all.addAll(surplus);
    byColumns.forEach(
        (number, event) -> {
          if (numbers.get(number) != 0) {
            all.add(event);
          }
        });
    all.removeIf(event -> event.fields().isEmpty());
    return all;
  }
}
