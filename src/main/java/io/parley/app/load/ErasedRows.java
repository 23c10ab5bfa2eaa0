package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells which new rows of a file may be erased ones. An erased entry shows only its place. Unless
 * the node recognises it by an id from the row's columns, any row in the time of its file may be
 * it.
 */
final class ErasedRows {
  private final LoadOptions options;
  private final CurrentFiles files;
  private final RecentFiles recent;
  private final String source;

  /** The {@link TimeCoverage#summary} of each file with such entries; empty if it is unknown. */
  private final Set<JsonObject> times = new HashSet<>();

  /** Whether an erased entry is in no file's record. */
  private boolean hasUnlisted;

  private long pipedUntil = Long.MIN_VALUE;

  /** {@code source} is the file's own, if earlier runs have dealt with its beginning. */
  ErasedRows(LoadOptions options, CurrentFiles files, RecentFiles recent, String source) {
    this.options = options;
    this.files = files;
    this.recent = recent;
    this.source = source;
  }

  void see(Event event) {
    Stored holder = files.of(event).orElse(null);
    if (files.all().isEmpty() && !options.has(Option.ID_FIELD)) {
      // A pipe leaves no record of its time, but its rows are older than their entries.
      pipedUntil = Math.max(pipedUntil, event.written());
    }
    if (holder != null && !holder.source().equals(source) && !hasItsId(event, holder.history())) {
      add(holder);
    } else if (holder == null && !hasUnlisted) {
      // Only current files with ids list their entries. This one may be of any other file, also of
      // one that is undone or superseded, or of a pipe. It is enough to note that once.
      hasUnlisted = true;
      if (!allShareIds()) {
        times.add(JsonValue.EMPTY_JSON_OBJECT);
        files.all().stream()
            .filter(one -> !one.source().equals(source) && !sharesIds(one.history()))
            .forEach(this::add);
      }
    }
  }

  private void add(Stored file) {
    List<JsonObject> covered =
        file.history().loads().stream()
            .map(load -> load.coverage)
            .filter(one -> !one.isEmpty())
            .toList();
    times.addAll(covered.isEmpty() ? List.of(recent.coverageOf(file.source())) : covered);
  }

  /** A file may also list an entry that it has matched by its columns, and that has no id. */
  private boolean hasItsId(Event event, History holder) {
    return sharesIds(holder)
        && (allShareIds() || holder.live().anyMatch(one -> one.added.contains(event.entry())));
  }

  private boolean allShareIds() {
    return !files.all().isEmpty() && files.all().stream().allMatch(one -> sharesIds(one.history()));
  }

  private boolean sharesIds(History file) {
    return options.has(Option.ID_FIELD) && file.sharesIds(options);
  }

  /**
   * Whether a row that equals no stored one may be erased.
   *
   * @param time {@link Long#MIN_VALUE} if it has none
   * @param amongStored whether it lies in the time of the stored rows
   */
  boolean mayBeAt(long time, boolean amongStored) {
    return time < pipedUntil
        || times.stream()
            .anyMatch(
                one ->
                    (one.containsKey("from") && time != Long.MIN_VALUE)
                        ? (time >= JsonText.number(one, "from")
                            && time <= JsonText.number(one, "to"))
                        : (amongStored || recent.covers(time, time, source)));
  }
}
