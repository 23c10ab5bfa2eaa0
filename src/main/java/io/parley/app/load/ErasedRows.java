package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import jakarta.json.JsonObject;
import java.util.HashSet;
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

  /** {@code source} is the file's own, if earlier runs have dealt with its beginning. */
  ErasedRows(LoadOptions options, CurrentFiles files, RecentFiles recent, String source) {
    this.options = options;
    this.files = files;
    this.recent = recent;
    this.source = source;
  }

  void see(Event event) {
    Stored holder = files.of(event).orElse(null);
    // Files with ids list their entries, so any other entry was a correction, or a program's.
    if (holder == null
        ? !files.allHaveIds()
        : !holder.source().equals(source) && !hasItsId(event, holder.history())) {
      times.add(recent.coverageOf(holder == null ? "" : holder.source()));
    }
  }

  /** A file may also list an entry that it has matched by its columns, and that has no id. */
  private boolean hasItsId(Event event, History holder) {
    return options.has(Option.ID_FIELD)
        && holder.sharesIds(options)
        && (files.allHaveIds() || holder.live().anyMatch(one -> one.added.contains(event.entry())));
  }

  /**
   * Whether a row that equals no stored one may be erased.
   *
   * @param time {@link Long#MIN_VALUE} if it has none
   * @param amongStored whether it lies in the time of the stored rows
   */
  boolean mayBeAt(long time, boolean amongStored) {
    return times.stream()
        .anyMatch(
            one ->
                (one.containsKey("from") && time != Long.MIN_VALUE)
                    ? (time >= JsonText.number(one, "from") && time <= JsonText.number(one, "to"))
                    : (amongStored || recent.covers(time, time, source)));
  }
}
