package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.table.ColumnNames;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a source, which is the stream's record of one file, was loaded. The history shares a register
 * with the source's {@link Bookmark}.
 *
 * @param ids the {@link #idRule} of its loads; null if the register does not say
 * @param path the file that was loaded last
 * @param loads the latest ones, oldest first
 * @param rows the entries of its rows with ids, whichever load has added them
 * @param superseding the sources that it has begun to supersede, and whose rows may still count
 * @param successor the source that has superseded it
 */
record History(
    @Nullable String ids,
    String path,
    List<Load> loads,
    EntrySet rows,
    List<String> superseding,
    @Nullable String successor) {
  static final History NONE = of(JsonValue.EMPTY_JSON_OBJECT);
  static final String ROW_IDS = "rows";

  private static final int MAX_LOADS = 10;

  static History of(JsonObject value) {
    return new History(
        value.getString("ids", null),
        value.getString("path", ""),
        JsonText.objects(value, "loads").stream().map(Load::new).toList(),
        new EntrySet(value),
        JsonText.texts(value, "superseding"),
        value.getString("successor", null));
  }

  /** The register's members for the loads, the rows and supersession. */
  JsonObject details() {
    List<JsonObject> all = loads.stream().map(Load::json).toList();
    return rows.writeTo(
        JsonText.object("loads", all, "superseding", superseding, "successor", successor));
  }

  /** Names the way in which rows get their ids, such as "field order"; empty if they get none. */
  static String idRule(LoadOptions options) {
    String field = options.text(Option.ID_FIELD);
    if (field != null) {
      return "field " + ColumnNames.folded(field);
    }
    if (options.has(Option.CLOUDEVENTS)) {
      return "events";
    }
    return options.has(Option.ROW_IDS) ? ROW_IDS : "";
  }

  /** Whether a row that comes again with these options is known by its id. */
  boolean sharesIds(LoadOptions options) {
    return options.hasIds() && idRule(options).equals(ids);
  }

  /** Whether its rows count: it is not superseded, and not all of its loads are undone. */
  boolean isCurrent() {
    return successor == null
        && (loads.isEmpty() || hasForgottenLoads() || live().findAny().isPresent());
  }

  /** Whether the oldest loads were dropped, to keep the register small. */
  boolean hasForgottenLoads() {
    return !loads.isEmpty() && loads.get(0).number > 1;
  }

  /**
   * Whether {@link #rows} is incomplete, because the register lacks the rows with ids that were
   * skipped as known. Such a source lists no rows, and its loads have added fewer entries than the
   * file has lines, with no unconfirmed ones to explain the difference.
   */
  boolean lacksSkippedRows(Bookmark end) {
    return !"".equals(ids)
        && rows.size() == 0
        && loads.stream().mapToLong(load -> load.added.size()).sum() < end.lines()
        && loads.stream().allMatch(load -> load.unconfirmed.isEmpty());
  }

  /** The same history of a source that no longer has these entries. */
  History without(EntrySet entries) {
    return new History(ids, path, loads, rows.without(entries), superseding, successor);
  }

  /** Like {@link #without}, but it also takes the entries out of the record of each load. */
  History forgetting(EntrySet entries) {
    List<Load> rest =
        loads.stream()
            .map(one -> new Load(one.added.without(entries).writeTo(one.json())))
            .toList();
    return new History(ids, path, rest, rows.without(entries), superseding, successor);
  }

  /** The loads that are neither undone nor superseded. */
  Stream<Load> live() {
    return loads.stream().filter(load -> !load.undone && !load.superseded);
  }

  Stream<Load> undone() {
    return loads.stream().filter(load -> load.undone);
  }

  Optional<Load> latest() {
    return loads.stream().reduce((earlier, later) -> later);
  }

  /** Adds the load, or puts it in place of the one with its number. */
  History with(Load load) {
    List<Load> all = new ArrayList<>(loads);
    all.removeIf(other -> other.number == load.number);
    all.add(load);
    all.sort(Comparator.comparingLong(one -> one.number));
    all.subList(0, Math.max(0, all.size() - MAX_LOADS)).clear();
    return new History(ids, path, all, rows, superseding, successor);
  }

  /**
   * How many erased or voided rows would come back if the undone loads were loaded again. Only the
   * loads after the latest one that still stands are counted.
   */
  long removed() {
    long count = 0;
    for (Load load : loads) {
      count = load.undone ? count + load.removed : 0;
    }
    return count;
  }

  /** Whether a sequence number has no entry, because another file had its row. */
  boolean hasSkipped(long sequence) {
    return loads.stream().anyMatch(load -> load.skipped.contains(sequence));
  }

  /**
   * The source's sequence number of a row; 0 if the loads that would tell are forgotten.
   *
   * <p>Rows count from 1. A row's number equals its sequence number until the source gets its first
   * fragment (see {@link Bookmark}). After that, the latest load that began at or before the row
   * gives the offset. For example, if a load of rows 61 to 100 was undone, the next one has {@code
   * firstRow} 61 and {@code first} 101, so row 70 has the number 110.
   */
  long sequenceOf(long row, Bookmark end) {
    long sequence =
        end.fragments() == 0 || (!loads.isEmpty() && loads.get(0).first == loads.get(0).firstRow)
            ? row
            : 0;
    for (Load load : loads) {
      if (!load.undone && load.firstRow <= row && load.first <= load.last) {
        sequence = row - load.firstRow + load.first;
      }
    }
    return sequence;
  }
}
