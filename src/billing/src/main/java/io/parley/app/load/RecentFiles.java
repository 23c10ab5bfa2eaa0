package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.IdColumns.Proposal;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import io.parley.app.load.table.ColumnNames;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a stream remembers of its files as a whole: their columns, and the names and time ranges of
 * the latest ones. It lets a load spell columns as earlier files did, and tells the times of rows
 * that cannot be read. All of it lies in one register.
 */
final class RecentFiles {
  private static final int MAX_FILES = 20;
  private static final int MAX_COLUMNS = 500;

  private final Set<String> columns = new LinkedHashSet<>();

  /** The record of each recent file by its source, oldest first. */
  private final SequencedMap<String, JsonObject> files = new LinkedHashMap<>();

  /** Each list of columns that a load left out. A load that left out nothing adds an empty list. */
  final Set<List<String>> leftOut = new LinkedHashSet<>();

  RecentFiles(JsonObject value) {
    JsonText.objects(value, "readings").forEach(one -> leftOut.add(JsonText.texts(one, "leftOut")));
    // A register without readings stands for loads that left out nothing.
    if (leftOut.isEmpty() && !value.isEmpty()) {
      leftOut.add(List.of());
    }
    columns.addAll(JsonText.texts(value, "columns"));
    JsonText.objects(value, "files").forEach(file -> files.put(file.getString("source", ""), file));
  }

  JsonObject json() {
    return JsonText.object(
        "readings",
        leftOut.stream().map(names -> JsonText.object("leftOut", names)).toList(),
        "columns",
        columns,
        "files",
        files.values());
  }

  Set<String> columns() {
    return columns;
  }

  /** The {@link TimeCoverage#summary} of a source; empty unless it is a recent one. */
  JsonObject coverageOf(String source) {
    return JsonText.member(files.getOrDefault(source, JsonValue.EMPTY_JSON_OBJECT), "coverage");
  }

  /** The times of a file's loads. The records of older loads lack theirs. */
  List<JsonObject> timesOf(Stored file) {
    List<JsonObject> covered =
        file.history().loads().stream()
            .map(load -> load.coverage)
            .filter(one -> !one.isEmpty())
            .toList();
    return covered.isEmpty() ? List.of(coverageOf(file.source())) : covered;
  }

  /** Whether another file has a row in this time, as far as their ranges tell. */
  boolean covers(long from, long to, String source) {
    return from <= to
        && others(source)
            .anyMatch(file -> TimeCoverage.meets(JsonText.member(file, "coverage"), from, to));
  }

  /** Whether another file has a row in the time that a source has covered so far. */
  boolean sharesTime(String source) {
    JsonObject own = coverageOf(source);
    return own.containsKey("from")
        && covers(JsonText.number(own, "from"), JsonText.number(own, "to"), source);
  }

  /** Whether another file may have rows of a file with this time, which no id would tell. */
  boolean mayHaveRowsOf(TimeCoverage time, String source, LoadOptions options) {
    return withOtherIds(source, options)
        .map(file -> JsonText.member(file, "coverage"))
        .anyMatch(
            other ->
                time.isEmpty()
                    || !other.containsKey("to")
                    || JsonText.number(other, "to") >= time.from());
  }

  /**
   * The sources that are no logs, lack the input's ids, and cover a part of this time. If there is
   * no time, they are those of the input's format that have none either. An older record counts as
   * a table's, because one of JSON may be a log's.
   */
  Stream<String> exportsOf(TimeCoverage time, String source, Input input) {
    boolean table = input.format().isTable();
    return withOtherIds(source, input.options())
        .filter(
            file ->
                time.isEmpty()
                    ? JsonText.member(file, "coverage").isEmpty()
                        && file.getBoolean("table", true) == table
                    : TimeCoverage.meets(JsonText.member(file, "coverage"), time.from(), time.to()))
        .map(file -> file.getString("source", ""))
        .filter(one -> !isLog(one));
  }

  /** Whether a recent source was last loaded with {@code --source} or {@code --growing}. */
  boolean isLog(String source) {
    return files.getOrDefault(source, JsonValue.EMPTY_JSON_OBJECT).getBoolean("log", false);
  }

  private Stream<JsonObject> withOtherIds(String source, LoadOptions options) {
    return others(source)
        .filter(
            file ->
                !options.hasIds() || !file.getString("ids", "").equals(History.idRule(options)));
  }

  private Stream<JsonObject> others(String source) {
    return files.values().stream().filter(file -> !file.getString("source", "").equals(source));
  }

  boolean hasOtherThan(String source) {
    return others(source).findAny().isPresent();
  }

  /** Returns whether it knew the source. */
  boolean forget(String source) {
    return files.remove(source) != null;
  }

  /** Notes one input's columns and time. */
  final class Scan {
    final TimeCoverage coverage = new TimeCoverage();
    private final IdColumns idColumns = new IdColumns();

    private final Input input;
    private final String source;
    private final List<String> header = new ArrayList<>();
    private boolean hasRows;

    Scan(Input input, String source) {
      this.input = input;
      this.source = source;
    }

    void see(Line line) {
      if (line.fields().isEmpty()) {
        return;
      }
      coverage.see(line.fields());
      idColumns.see(line);
      if (!hasRows && input.format().isTable()) {
        line.fields().keySet().forEach(name -> header.add(name.toString()));
      }
      hasRows = true;
    }

    /**
     * Runs after the last line. It proposes ids, and records the input as the latest file. The
     * caller saves the register.
     */
    void finish(Report report, Predicate<Proposal> fits) {
      Proposal found = idColumns.propose(input.options().text(Option.KEY_FIELD));
      // An id from columns lacks the key, so the rows of two shops would replace each other.
      boolean proposes =
          !input.options().has(Option.ID_FIELD, Option.CLOUDEVENTS)
              && found != null
              && (!input.options().has(Option.KEY)
                  || found.columns().stream().anyMatch(TimeCoverage::isShop));
      report.proposedIds = proposes && found != null && fits.test(found) ? found.options() : null;
      List<String> added =
          header.stream().filter(name -> ColumnNames.find(name, columns) == null).toList();
      added.stream().limit(Math.max(0, MAX_COLUMNS - columns.size())).forEach(columns::add);
      if (hasRows) {
        String ids = History.idRule(input.options());
        JsonObject time = coverage.summary();
        files.putLast(
            source,
            JsonText.object(
                "source",
                source,
                "path",
                input.path(),
                "ids",
                ids,
                "coverage",
                time,
                "table",
                input.format().isTable(),
                "log",
                input.options().has(Option.SOURCE, Option.GROWING)));
        while (files.size() > MAX_FILES) {
          files.pollFirstEntry();
        }
      }
    }
  }
}
