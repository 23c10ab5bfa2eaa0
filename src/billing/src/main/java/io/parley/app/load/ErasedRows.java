package io.parley.app.load;

import io.parley.app.load.Bookmarks.Stored;
import io.parley.app.load.StoredRows.Event;
import io.parley.app.load.option.JsonText;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.read.Input;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells which new rows of a file may be erased ones. An erased entry shows only its place. Unless
 * the node recognises it by an id from the row's columns, any row in the time of its file may be
 * it. So may any row in the time of a file whose entries are cut, because those show nothing.
 */
final class ErasedRows {
  /** The id that a pipe gives a row which has none. */
  static final Pattern PIPED_ID = Pattern.compile("[-0-9a-f]{36}#[0-9]+");

  private final Input input;
  private final LoadOptions options;
  private final CurrentFiles files;
  private final RecentFiles recent;
  private final String source;

  /** The {@link TimeCoverage#summary} of each file with such entries; empty if it is unknown. */
  private final Set<JsonObject> times = new HashSet<>();

  /** The same for each file whose entries are cut. */
  private final Set<JsonObject> cutTimes = new HashSet<>();

  /** The sources whose first entry was looked up, so that a pipe does it only once. */
  private final Set<String> asked = new HashSet<>();

  private final EntrySet erased = new EntrySet();

  /** When the last erased entry that is in no file's record was appended. */
  private long unlistedUntil = Long.MIN_VALUE;

  private boolean hasPiped;

  /** Whether {@link #times} has those of a particular file. */
  private boolean hasOtherFile;

  /** How many of the events so far would be in the record of a load, if a file had stored them. */
  private long events;

  /** How many entries the records of all loads have. */
  private long recorded;

  /** {@code source} is the file's own, if earlier runs have dealt with its beginning. */
  ErasedRows(Input input, CurrentFiles files, RecentFiles recent, String source) {
    this.input = input;
    this.options = input.options();
    this.files = files;
    this.recent = recent;
    this.source = source;
  }

  /** Takes each of this cluster's events. */
  void see(Event event) {
    hasPiped = hasPiped || PIPED_ID.matcher(String.valueOf(event.id())).matches();
    // A file's record forgets a row with an id once that is voided as missing.
    events += event.id() != null && event.superseded() && event.fields().isEmpty() ? 0 : 1;
    if (!event.isErased()) {
      return;
    }
    erased.add(event.entry());
    Stored holder = files.of(event).orElse(null);
    if (holder != null && !holder.source().equals(source) && !hasItsId(event, holder.history())) {
      suspect(holder);
    } else if (holder == null && unlistedUntil == Long.MIN_VALUE) {
      // Only current files with ids list their entries. This one may be of any other file, also of
      // one that is undone or superseded, or of a pipe. It is enough to note that once.
      recorded =
          files.all().stream()
              .flatMap(one -> one.history().loads().stream())
              .mapToLong(Load::entries)
              .sum();
      if (!allShareIds()) {
        times.add(JsonValue.EMPTY_JSON_OBJECT);
        files.all().stream()
            .filter(one -> !one.source().equals(source) && !sharesIds(one.history()))
            .forEach(this::suspect);
      }
    }
    unlistedUntil = holder == null ? Math.max(unlistedUntil, event.written()) : unlistedUntil;
  }

  private void suspect(Stored file) {
    hasOtherFile = true;
    times.addAll(recent.timesOf(file));
  }

  /**
   * Notes the files of this time whose entries are cut, and returns how many entries they had. Only
   * the beginning of a log is cut, so a file's first entry tells.
   */
  long seeCut(Target target, TimeCoverage time) {
    // A log without times has only new lines, and the next export begins after the last one.
    if (time.isEmpty()
        ? !input.format().isTable()
        : !recent.covers(time.from(), Long.MAX_VALUE, "")) {
      return 0;
    }
    long entries = 0;
    for (Stored file : files.all()) {
      if (!file.source().equals(source)
          && recent.timesOf(file).stream()
              .anyMatch(
                  one ->
                      time.isEmpty()
                          ? one.isEmpty()
                          : TimeCoverage.meets(one, time.from(), time.to()))
          && asked.add(file.source())
          && isCut(target, file)
          // Otherwise an expired row without an id would count twice, even if nothing was erased.
          && !((options.hasIds() || time.isEmpty()) && target.isUntouched())) {
        cutTimes.addAll(recent.timesOf(file));
        entries += file.history().loads().stream().mapToLong(Load::entries).sum();
      }
    }
    return entries;
  }

  private boolean isCut(Target target, Stored file) {
    return file.history().loads().stream()
        .flatMap(load -> load.events(file.source()).limit(1))
        .findFirst()
        .flatMap(event -> RowCorrections.stateOf(target, event))
        .filter(
            answer ->
                switch (answer.getString("was", "")) {
                  case "expired" -> !sharesIds(file.history());
                  case "erased" ->
                      !sharesIds(file.history())
                          && !erased.contains(JsonText.member(answer, "corrects"));
                  default -> answer.getString("outcome", "").equals("unknown");
                })
        .isPresent();
  }

  /** Whether a file or a pipe may have stored an erased row without this input's ids. */
  boolean mayLackIds() {
    return hasOtherFile || (hasPiped && unlistedUntil != Long.MIN_VALUE);
  }

  /** Whether a row lies in the time of a file that {@link #seeCut} has noted. */
  boolean mayBeCut(long time) {
    return cutTimes.stream().anyMatch(one -> one.isEmpty() || TimeCoverage.meets(one, time, time));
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
    // A pipe leaves no record of its time, but its rows are older than their entries. Even if all
    // of those are erased, the stream has more entries than its files. Another pipe reads too
    // little of the stream to count them.
    boolean mayBePiped =
        hasPiped || (!options.has(Option.ID_FIELD) && (events > recorded || !input.isFile()));
    return (mayBePiped && time < unlistedUntil)
        || times.stream()
            .anyMatch(
                one ->
                    (one.containsKey("from") && time != Long.MIN_VALUE)
                        ? TimeCoverage.meets(one, time, time)
                        : (amongStored || recent.covers(time, time, source)));
  }
}
