package io.parley.app.load;

import io.parley.app.load.option.LoadException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.Input;
import io.parley.app.load.table.ColumnNames;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps a column that the stream leaves out from being stored under another name. That may happen
 * if an input lacks the column, and has one that the stream's latest rows lack.
 */
record RenamedColumns(Target target, Bookmarks bookmarks, Input input) {
  private static final int SAMPLED = 1000;
  private static final int MAX_DEPTH = 10;

  /** Takes the first batch, before any of it is stored. */
  void requireNone(List<Row> batch) {
    LoadOptions options = input.options();
    // Live events in JSON differ in their members.
    boolean isExport = input.format().isTable() || (input.isFile() && !options.has(Option.GROWING));
    var names = input.format().names();
    List<String> gone =
        options.list(Option.LEAVE_OUT).stream()
            .filter(options::mayLack)
            .flatMap(item -> ColumnNames.split(item, names).stream())
            .filter(name -> ColumnNames.alike(name, names).isEmpty())
            .toList();
    if (gone.isEmpty() || !isExport || options.has(Option.FORCE, Option.UNCHECKED)) {
      return;
    }
    Set<String> known = storedNames();
    Set<String> added = new LinkedHashSet<>();
    batch.forEach(row -> addPaths(row.line.fields(), "", 0, added));
    added.removeIf(name -> known.isEmpty() || !ColumnNames.alike(name, known).isEmpty());
    if (!added.isEmpty()) {
      Problem question =
          Problem.question(
              "columns-changed",
              "",
              "the file lacks the %s, which the stream leaves out, and has the new %s. Is that the same data? Nothing was appended"
                  .formatted(Plural.columns(gone), Plural.columns(added)),
              "If it is, name it with --leave-out. To store it, add --force");
      for (String name : added.stream().limit(Problem.MAX_ROWS).toList()) {
        question = question.or("Leave out " + name, Option.LEAVE_OUT, List.of(name));
      }
      throw LoadException.refusal(question.or("Store the new columns", Option.FORCE, true));
    }
  }

  private Set<String> storedNames() {
    Set<String> names = new LinkedHashSet<>();
    Target.Failure.ignoring(Set.of(403), bookmarks::recent)
        .ifPresent(recent -> names.addAll(new RecentFiles(recent).columns()));
    new StoredRows(target).forNewest(SAMPLED, event -> addPaths(event.asLoaded(), "", 0, names));
    return names;
  }

  private static void addPaths(Object value, String path, int depth, Set<String> paths) {
    if (value instanceof Map<?, ?> members && depth < MAX_DEPTH) {
      String prefix = path.isEmpty() ? "" : path + ".";
      members.forEach((name, member) -> addPaths(member, prefix + name, depth + 1, paths));
    } else if (value instanceof List<?> items && depth < MAX_DEPTH) {
      items.forEach(item -> addPaths(item, path, depth + 1, paths));
    } else if (paths.size() < RowHashes.MAX_COLUMNS) {
      paths.add(path);
    }
  }
}
