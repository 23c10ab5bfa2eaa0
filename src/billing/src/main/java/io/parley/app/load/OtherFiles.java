package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.option.JsonText;
import jakarta.json.JsonObject;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The entries that a stream's current files have, apart from some files that are being withdrawn. A
 * row counts while any current file has it, so these entries must not be voided.
 *
 * <p>Files share entries only through ids. A file's {@link History} has the entries of all its
 * rows, whichever load has added them.
 */
final class OtherFiles {
  private final Map<String, EntrySet> byPath = new LinkedHashMap<>();

  /** The paths of the files for which {@link #keep} has kept an entry. */
  final Set<String> keeping = new LinkedHashSet<>();

  /** The paths of the files that may have more entries than their records show. */
  final Set<String> uncertain = new LinkedHashSet<>();

  /** The entries that an undo or a supersession has left to other files. */
  final EntrySet spared = new EntrySet();

  OtherFiles(Target target, Bookmarks bookmarks, Collection<String> withdrawn) {
    for (Stored file : bookmarks.all().toList()) {
      History history = file.history();
      history.loads().forEach(load -> spared.addAll(load.spared));
      if (!withdrawn.contains(file.source()) && history.isCurrent() && hasIds(target, file)) {
        add(target, file);
      }
    }
  }

  /**
   * Whether the file's rows have ids. The oldest commands did not record that. But only rows
   * without ids get sequence numbers, so a source without any had ids.
   */
  private static boolean hasIds(Target target, Stored file) {
    String ids = file.history().ids();
    return ids == null
        ? JsonText.number(target.source(file.source()), "highest") == 0
        : !ids.isEmpty();
  }

  private void add(Target target, Stored file) {
    History history = file.history();
    String path = history.path().isEmpty() ? file.alias() : history.path();
    EntrySet entries = byPath.computeIfAbsent(path, none -> new EntrySet());
    entries.addAll(history.rows());
    history.live().forEach(load -> entries.addAll(load.added));
    // An interrupted load has only the ids of its last entries. A dry run finds their places.
    RowCorrections.voidAll(
        target,
        history.live().flatMap(load -> load.unconfirmed.stream()),
        RowCorrections.reason("A dry run", null),
        true,
        answer -> entries.add(JsonText.member(answer, "corrects")));
    if (entries.isLossy() || history.lacksSkippedRows(file.bookmark())) {
      uncertain.add(path);
    }
  }

  /** Whether one of the files has this entry. It remembers that file for {@link #keeping}. */
  boolean keep(JsonObject entry) {
    boolean kept = false;
    for (var file : byPath.entrySet()) {
      if (file.getValue().contains(entry)) {
        keeping.add(file.getKey());
        kept = true;
      }
    }
    return kept;
  }
}
