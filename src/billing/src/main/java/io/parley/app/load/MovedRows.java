package io.parley.app.load;

import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Line;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks about a row without an id that may have moved from a time which its file does not cover. A
 * till sells the same thing on many days, so it is not enough that a stored row differs only in its
 * time. The row must also be <b>late</b>: an earlier file has covered its time, and lacked it.
 */
final class MovedRows {
  @Nullable Problem question;

  private final FileRows file;
  private final CurrentFiles files;
  private final RecentFiles recent;

  /** The number of a late row, by its hash without the time. */
  private final HashTable late = new HashTable();

  private boolean hasLate;
  private @Nullable List<JsonObject> loadedTimes;

  MovedRows(FileRows file, CurrentFiles files, RecentFiles recent) {
    this.file = file;
    this.files = files;
    this.recent = recent;
  }

  /** The last day that is loaded may simply have had more sales since. */
  boolean mayBeLate(long time) {
    return time != Long.MIN_VALUE
        && time != Long.MAX_VALUE
        && recent.covers(time + 1, Long.MAX_VALUE, "");
  }

  /** Takes a row that equals no stored one. */
  void see(Line line, long row, long time) {
    if (!mayBeLate(time) || file.number(line.fields()) != 0) {
      return;
    }
    if (loadedTimes == null) {
      loadedTimes =
          files.all().stream()
              .filter(one -> one.history().isCurrent())
              .flatMap(one -> recent.timesOf(one).stream())
              .toList();
    }
    if (loadedTimes.stream().anyMatch(one -> TimeCoverage.meets(one, time, time))) {
      late.put(file.hash(file.time.without(line.fields())), row);
      hasLate = true;
    }
  }

  /**
   * Reads the stream again, because a plan's read may end at the file's time. {@code isSettled}
   * tells the events that the file has, or supersedes.
   */
  void find(Target target, Predicate<Event> isSettled) throws IOException {
    if (!hasLate || "add".equals(file.options.text(Option.UNMATCHED_ROWS))) {
      return;
    }
    StoredRows stored = new StoredRows(target);
    for (Event event; stored.count() <= Plan.MAX_READ && (event = stored.next()) != null; ) {
      Map<?, ?> old = event.asLoaded();
      long row = late.get(file.hash(file.time.without(old)));
      if (row != 0
          && !event.fields().isEmpty()
          && !event.entry().containsKey("from")
          && !file.covers(old)
          && file.isRelated(event, old)
          && !isSettled.test(event)) {
        file.forEach((line, number) -> question = number == row ? ask(line, old) : question);
        return;
      }
    }
  }

  private static Problem ask(Line line, Map<?, ?> old) {
    return Problem.question(
            "rows-unmatched",
            line.place(),
            "an earlier file of its time lacked this row, and a stored row differs from it only in its time. If that time was changed, the row would count twice, so nothing was stored. In that case, load an export that covers both times",
            "If such rows are new, add --unmatched-rows add")
        .or("Such rows are new", Option.UNMATCHED_ROWS, "add")
        .showing(List.of(RowSet.shown(line, old)));
  }
}
