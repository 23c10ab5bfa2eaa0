package io.parley.app.load;

import io.parley.app.load.IdColumns.Proposal;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import io.parley.app.load.read.Line;
import io.parley.app.load.table.ColumnNames;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a stream remembers of its files as a whole: their columns, and the names and time ranges of
 * the latest ones. It lets a load spell columns as earlier files did, warn of changed options, and
 * tell whether files may overlap. All of it lies in one register. If two loads race to write that,
 * the only loss is a warning.
 */
final class RecentFiles {
  private static final int MAX_FILES = 20;
  private static final int MAX_COLUMNS = 500;

  /** The record of one recent file. A member that it lacks reads as empty or 0. */
  private record File(JsonObject json) {
    String source() {
      return json.getString("source", "");
    }

    String ids() {
      return json.getString("ids", "");
    }

    /** Whether rows of the file have found entries of another load. Any positive number says so. */
    boolean hasMet() {
      return JsonText.number(json, "met") > 0;
    }

    JsonObject coverage() {
      return JsonText.member(json, "coverage");
    }
  }

  private final Set<String> columns = new LinkedHashSet<>();
  private final List<File> files = new ArrayList<>();

  /** Each list of columns that a load left out. A load that left out nothing adds an empty list. */
  final Set<List<String>> leftOut = new LinkedHashSet<>();

  RecentFiles(JsonObject value) {
    JsonText.objects(value, "readings").forEach(one -> leftOut.add(JsonText.texts(one, "leftOut")));
    // A register without readings stands for loads that left out nothing.
    if (leftOut.isEmpty() && !value.isEmpty()) {
      leftOut.add(List.of());
    }
    columns.addAll(JsonText.texts(value, "columns"));
    JsonText.objects(value, "files").forEach(file -> files.add(new File(file)));
  }

  JsonObject json() {
    return JsonText.object(
        "readings",
        leftOut.stream().map(names -> JsonText.object("leftOut", names)).toList(),
        "columns",
        columns,
        "files",
        files.stream().map(File::json).toList());
  }

  Set<String> columns() {
    return columns;
  }

  /** The {@link TimeCoverage#summary} of a source; empty unless it is a recent one. */
  JsonObject coverageOf(String source) {
    return files.stream()
        .filter(file -> file.source().equals(source))
        .map(File::coverage)
        .findFirst()
        .orElse(JsonValue.EMPTY_JSON_OBJECT);
  }

  /**
   * Whether the file was loaded last, and can grow without meeting another file's rows. Without ids
   * it must be the only file. With ids, it is enough that the others end before it begins, or at
   * that very time if they have the same kind of ids.
   */
  boolean isAlone(String source, Input input) throws IOException {
    File last = files.isEmpty() ? null : files.get(files.size() - 1);
    if (last == null || !last.source().equals(source)) {
      return false;
    }
    List<File> others = files.subList(0, files.size() - 1);
    if (others.isEmpty() || last.ids().isEmpty()) {
      return others.isEmpty();
    }
    // The new rows may be earlier than the old ones.
    long begin =
        Math.min(JsonText.number(last.coverage(), "from"), TimeCoverage.read(input).from());
    return others.stream()
        .allMatch(
            one -> {
              long end = JsonText.number(one.coverage(), "to");
              return end < begin || (end == begin && one.ids().equals(last.ids()));
            });
  }

  /** Whether another file without ids has a row in this time, as far as their ranges tell. */
  boolean covers(long from, long to, String source) {
    return from <= to
        && files.stream()
            .filter(file -> !file.source().equals(source) && file.ids().isEmpty())
            .map(File::coverage)
            .anyMatch(
                other ->
                    other.containsKey("from")
                        && JsonText.number(other, "from") <= to
                        && JsonText.number(other, "to") >= from);
  }

  /** Whether rows of this source have found entries that another load had stored. */
  boolean hasMetOthers(String source) {
    return files.stream().anyMatch(file -> file.source().equals(source) && file.hasMet());
  }

  boolean hasOtherThan(String source) {
    return files.stream().anyMatch(file -> !file.source().equals(source));
  }

  /** Returns whether it knew the source. */
  boolean forget(String source) {
    return files.removeIf(file -> file.source().equals(source));
  }

  /** Compares one input's columns and options with those of the others, and remembers them. */
  final class Scan {
    final TimeCoverage coverage = new TimeCoverage();
    private final IdColumns idColumns = new IdColumns();

    /** A short hash of the key that the user gave all rows; 0 if there is none. */
    private final int producer;

    /** The columns of new rows that another load left out. */
    private final Set<String> exposed = new TreeSet<>();

    /** The columns that any load has left out. */
    private final List<String> watched;

    private final Input input;
    private final String source;
    private final String ids;
    private final List<String> header = new ArrayList<>();
    private boolean hasRows;

    Scan(Input input, String source) {
      this.input = input;
      this.source = source;

      this.watched =
          leftOut.stream()
              .flatMap(List::stream)
              .flatMap(names -> Stream.of(names.split(",")))
              .toList();
      this.ids = History.idRule(input.options());
      String key = input.options().text(Option.KEY);
      // Adding 1 keeps 0 free to mean that there is no key.
      this.producer = key == null ? 0 : (key.hashCode() & 0xffff) + 1;
    }

    private boolean hasOtherKey(File file) {
      int other = file.json.getInt("producer", 0);
      return producer != 0 && other != 0 && other != producer;
    }

    private boolean sharesIds(File file) {
      return !ids.isEmpty() && ids.equals(file.ids());
    }

    void see(Line line, boolean isNew) {
      if (line.fields().isEmpty()) {
        return;
      }
      for (String name : watched) {
        if (isNew && input.format().find(line.fields(), name) != null) {
          exposed.add(name);
        }
      }
      coverage.see(line.fields());
      idColumns.see(line);
      if (!hasRows && input.format().isTable()) {
        line.fields().keySet().forEach(name -> header.add(name.toString()));
      }
      hasRows = true;
    }

    /**
     * Runs after the last line. It gives the warnings, proposes ids, and records the input as the
     * latest file. The caller saves the register.
     */
    void finish(Report report) {
      warnOfOptions(report);
      Proposal found = idColumns.propose(Set.of(), input.options().text(Option.KEY_FIELD));
      // An id from columns lacks the key, so the rows of two shops would replace each other.
      boolean proposes =
          !input.options().has(Option.ID_FIELD, Option.CLOUDEVENTS)
              && found != null
              && !found.vague()
              && (producer == 0 || found.columns().stream().anyMatch(TimeCoverage::isShop));
      report.proposedIds = proposes && found != null ? found.options() : null;
      List<String> added =
          header.stream().filter(name -> ColumnNames.find(name, columns) == null).toList();
      if (ids.equals(History.ROW_IDS) && !columns.isEmpty() && !added.isEmpty()) {
        report.warning(
            Problem.of(
                    "the stream's earlier files lack the column %s, so a row with a value in it gets another id than it had there, and may count twice. To keep the ids, add --leave-out for that column"
                        .formatted(JsonText.shown(added.get(0))))
                .in(added.get(0)));
      }
      added.stream().limit(Math.max(0, MAX_COLUMNS - columns.size())).forEach(columns::add);
      if (hasRows) {
        boolean met = report.hasMetOthers() || hasMetOthers(source);
        forget(source);
        JsonObjectBuilder file = JsonText.builder().add("source", source).add("path", input.path());
        file.add("ids", ids).add("met", met ? 1 : 0);
        file.add("producer", producer).add("coverage", coverage.summary());
        files.add(new File(file.build()));
        files.subList(0, Math.max(0, files.size() - MAX_FILES)).clear();
      }
    }

    private void warnOfOptions(Report report) {
      if (!exposed.isEmpty()) {
        report.warning(
            Problem.of(
                    "an earlier load left out %s, and this one does not. If that must not be stored, add --leave-out, and erase the entries that have it"
                        .formatted(String.join(", ", exposed)))
                .or("Leave it out", Option.LEAVE_OUT, List.copyOf(exposed)));
      }
      // Rows have replaced entries, and the only other files with such ids were given another
      // --key. So the replaced entries are probably that key's.
      if (report.count(Standing.CHANGED) > 0
          && files.stream()
              .noneMatch(
                  file -> !file.source().equals(source) && !hasOtherKey(file) && sharesIds(file))
          && files.stream().anyMatch(file -> hasOtherKey(file) && sharesIds(file))) {
        report.warning(
            Problem.of(
                "its rows replace entries of another --key, which is no part of an id. If both are to count, give each key its own stream, and load the other file again with --replace"));
      }
    }
  }
}
