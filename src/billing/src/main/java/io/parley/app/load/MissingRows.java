package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.JsonValues;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The stored rows of other files that a file lacks in the time that it covers. They are voided if
 * the user gives {@code --missing void}.
 */
final class MissingRows {
  private static final int SHOWN = 5;

  /** The paths of the files that have them, by source. */
  final Map<String, String> files = new LinkedHashMap<>();

  final List<JsonObject> examples = new ArrayList<>();
  final List<JsonObject> shown = new ArrayList<>();

  /** Their columns that the file lacks. */
  final Set<String> lackedColumns = new LinkedHashSet<>();

  Totals totals;

  private final LongSummaryStatistics times = new LongSummaryStatistics();
  private boolean anyRestated;

  private final FileRows file;

  /**
   * The rows of files that were loaded after this time are never missing. If monday.csv is loaded
   * again unchanged, it must not void the late rows that tuesday.csv has added since.
   */
  private final Instant repeatOf;

  /** The entries that count for these rows, which may be corrections. */
  private final EntrySet current = new EntrySet();

  /**
   * The original entries of the rows that have ids, which is how a file's {@link History} lists
   * them.
   */
  private final EntrySet withIds = new EntrySet();

  /** {@code repeated} is the file's history if earlier runs have dealt with all its rows. */
  MissingRows(FileRows file, History repeated) {
    this.file = file;
    this.totals = file.zero;
    this.repeatOf = lastLoad(repeated).orElse(Instant.MAX);
  }

  private static Optional<Instant> lastLoad(History history) {
    return history.latest().map(load -> Instant.parse(load.time));
  }

  void add(Event event, Stored holder) {
    if (lastLoad(holder.history()).filter(repeatOf::isBefore).isPresent()) {
      return;
    }
    file.time.of(event.asLoaded()).ifPresent(times);
    anyRestated |= file.rowWith(file.number(event.asLoaded())) != 0;
    lackedColumns.addAll(file.lackedColumns(event.asLoaded()));
    String path = holder.history().path().isEmpty() ? holder.alias() : holder.history().path();
    current.add(event.current());
    if (!"".equals(holder.history().ids())) {
      withIds.add(event.entry());
    }
    totals = totals.plus(event.fields());
    files.put(holder.source(), path);
    if (examples.size() < SHOWN) {
      examples.add(JsonText.object("file", path, "json", JsonValues.write(event.fields())));
    }
    if (shown.size() < Problem.MAX_ROWS) {
      shown.add(RowSet.shown(null, event.fields()));
    }
  }

  /** Whether they do more than touch the file at its first or last instant. */
  boolean anyWithin() {
    return anyRestated || (times.getMin() < file.time.to() && times.getMax() > file.time.from());
  }

  boolean contains(Event event) {
    return current.contains(event.current());
  }

  /** Names the files that have them. */
  String holders() {
    return String.join(" and ", files.values().stream().limit(2).toList())
        + (files.size() > 2 ? " and others" : "");
  }

  long size() {
    return current.size();
  }

  /** Whether they are too scattered to be listed. */
  boolean isLossy() {
    return current.isLossy();
  }

  /**
   * Voids the missing rows, and takes them out of the records of their files. Suppose that a later
   * load brings such a row back, and is then undone. If the old file still listed the row, the undo
   * would spare it for that file's sake.
   */
  void voidAll(Target target, Bookmarks bookmarks, String reason) {
    RowCorrections.voidAll(target, current.events(), reason, false, _ -> {});
    for (Stored file : withIds.size() == 0 ? List.<Stored>of() : bookmarks.all().toList()) {
      History rest = file.history().forgetting(withIds);
      if (!rest.details().equals(file.history().details())) {
        String lines = bookmarks.save(file, file.bookmark(), rest);
        var _ = target.retrying(() -> target.write(lines));
      }
    }
    target.requireReplicated();
  }
}
