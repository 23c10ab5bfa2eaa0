package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.JsonValues;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stream's events with their corrections applied, newest first. In that order, the first
 * correction of an event is the one that counts, and it comes before the event.
 *
 * <p>For example, a.csv loads order 7 with the amount 10, b.csv replaces that with 12, and a person
 * then corrects it to 15. The three entries are read in reverse, and give one {@link Event}. Its
 * {@code fields} have 15. Its {@code original} has 12, which the exporter's next file would repeat.
 */
final class StoredRows {
  /**
   * How far a row's time may lie after its append, given zones and rows with the next day's date.
   */
  private static final int MAX_LEAD = 2 * TimeCoverage.DAY;

  /**
   * An event.
   *
   * @param entry its own entry, as the API shows it
   * @param current the place of the entry that counts for it: its own, or its last correction
   * @param fields empty if it is voided, or is no JSON object
   * @param original what was loaded last before a person replaced or voided it; otherwise empty
   * @param withdrawn each version that was loaded, if a load has voided it; otherwise none
   * @param superseded whether that was done for a later file, and not by an undo
   */
  record Event(
      JsonObject entry,
      JsonObject current,
      @Nullable String key,
      Map<?, ?> fields,
      Map<?, ?> original,
      List<Map<?, ?>> withdrawn,
      boolean superseded) {

    @Nullable String id() {
      return entry.getString("id", null);
    }

    /** The row without any correction by a person, which is what an exporter would repeat. */
    Map<?, ?> asLoaded() {
      return original.isEmpty() ? fields : original;
    }

    boolean isErased() {
      return entry.containsKey("erased") && fields.isEmpty();
    }

    /** When it was appended, in seconds since 1970. */
    long written() {
      return Instant.parse(entry.getString("timestamp")).getEpochSecond();
    }
  }

  /** A correction of an event. Its text is empty if it voids the event. */
  private record Correction(
      JsonObject place, @Nullable String key, String text, boolean byLoad, boolean supersedes) {}

  /**
   * The events read so far that one load has voided and another has brought back. A run may have
   * failed before it recorded that, so {@link Plan#review} uses these to let an undo find them.
   */
  final EntrySet restored = new EntrySet();

  private final Target target;

  /**
   * The latest correction of each event whose own entry is still to come, by that entry's place.
   */
  private final Map<String, Correction> corrections = new HashMap<>();

  /** The text of the latest replacement by a load, for events that a person has corrected since. */
  private final Map<String, String> lastLoaded = new HashMap<>();

  /** The rows of all replacements by loads, for events that a load has voided since. */
  private final Map<String, List<Map<?, ?>>> versions = new HashMap<>();

  /** A hash of the identity and content of each event so far, to recognise duplicates. */
  private final HashTable identities = new HashTable();

  private Iterator<JsonObject> page = Collections.emptyIterator();

  /** Where the next page begins; null after the last one. */
  private @Nullable String after;

  private long count;
  private @Nullable String gap;
  private boolean exact = true;
  private boolean datedAhead;

  StoredRows(Target target) {
    this.target = target;
    fetch();
  }

  private void fetch() {
    try {
      JsonObject reply = target.retrying(() -> target.entries(after));
      page = JsonText.objects(reply, "items").iterator();
      after = reply.getString("next", null);
      gap = reply.getBoolean("archived", false) ? "some of its entries are archived" : gap;
    } catch (Target.Failure e) {
      if (e.status != 403) {
        throw e;
      }
      after = null;
      gap = "you may not read it";
    }
  }

  /** Whether the stream is known to have no entry. Ask before {@link #next}. */
  boolean isEmpty() {
    return !page.hasNext() && after == null && gap == null;
  }

  /** Null at the end. */
  @Nullable Event next() {
    while (page.hasNext() || after != null) {
      if (!page.hasNext()) {
        fetch();
        continue;
      }
      count++;
      Event event = read(page.next());
      if (event != null) {
        return event;
      }
    }
    return null;
  }

  /** Gives the events among about so many of the newest entries. */
  void forNewest(int entries, Consumer<Event> events) {
    for (Event event = next(); event != null && count < entries; event = next()) {
      events.accept(event);
    }
  }

  /**
   * Whether the events from this one on lie before the time. A file that begins on 1 March needs no
   * entries that were appended in January, unless rows are dated ahead, as bookings are. One such
   * entry shows that any old one may be among its rows, so ask for each event.
   */
  boolean hasPassed(Event event, TimeCoverage time) {
    long latest = event.written() + MAX_LEAD;
    datedAhead |= time.of(event.fields).orElse(Long.MIN_VALUE) > latest;
    return !time.isEmpty() && !datedAhead && latest < time.from();
  }

  /** Returns the entry's event; null for a correction, which is remembered, and a duplicate. */
  private @Nullable Event read(JsonObject entry) {
    String key = entry.getString("key", null);
    if (entry.containsKey("correction")) {
      // A site's correction names its event by a place in that site's log.
      exact &= !entry.containsKey("from");
      JsonObject about = JsonText.member(entry, "correction");
      String text = JsonText.member(entry, "json").getString("text", "");
      String event = name(JsonText.member(about, "corrects"));
      boolean byLoad = RowCorrections.isByALoad(about);
      boolean supersedes = about.getString("reason", "").startsWith(RowCorrections.SUPERSEDED);
      Correction later =
          corrections.putIfAbsent(
              event, new Correction(place(entry), key, text, byLoad, supersedes));
      if (later != null && later.byLoad && later.text.isEmpty() && byLoad && !text.isEmpty()) {
        versions.computeIfAbsent(event, _ -> new ArrayList<>()).add(fields(text));
      }
      // "later" is the correction that counts, and this one is older. If a person made the later
      // one, remember what a load had stored before. If a load has replaced what a load had voided,
      // the event was restored.
      if (later != null && !later.byLoad && byLoad && !text.isEmpty()) {
        lastLoaded.putIfAbsent(event, text);
      } else if (later != null
          && later.byLoad
          && !later.text.isEmpty()
          && byLoad
          && text.isEmpty()) {
        restored.add(JsonText.member(about, "corrects"));
      }
      return null;
    }
    exact &= !entry.containsKey("expired") && !entry.containsKey("lost");
    Correction last = corrections.remove(name(entry));
    String loaded = lastLoaded.remove(name(entry));
    String json = String.valueOf(entry.get("json"));
    if (isDuplicate(entry, json)) {
      // If the duplicate has a correction, the event was returned without it, so the totals are
      // no longer exact.
      exact &= last == null;
      return null;
    }
    if (last == null) {
      return new Event(entry, entry, key, fields(json), Map.of(), List.of(), false);
    }
    List<Map<?, ?>> withdrawn =
        Objects.requireNonNullElseGet(versions.remove(name(entry)), ArrayList::new);
    if (last.byLoad && last.text.isEmpty()) {
      withdrawn.add(fields(json));
    }
    return new Event(
        entry,
        last.place,
        last.text.isEmpty() ? key : last.key,
        fields(last.text),
        last.byLoad ? Map.of() : fields(loaded == null ? json : loaded),
        withdrawn,
        last.supersedes);
  }

  /**
   * Whether an event with the same identity and content has been read already, and remembers this
   * one. Two nodes may each have stored an event before they heard of the other's entry, and it
   * counts once.
   */
  private boolean isDuplicate(JsonObject entry, String json) {
    if (!entry.containsKey("id") && !entry.containsKey("sourceSequence")) {
      return false;
    }
    long hash =
        HashTable.hash(
            JsonText.member(entry, "from").get("site")
                + " "
                + entry.get("source")
                + " "
                + entry.get("id")
                + " "
                + entry.get("sourceSequence")
                + " "
                + json);
    boolean seen = identities.get(hash) != 0;
    identities.put(hash, 1);
    return seen;
  }

  private static Map<?, ?> fields(String json) {
    return JsonValues.parse(json) instanceof Map<?, ?> fields ? fields : Map.of();
  }

  static JsonObject place(JsonObject entry) {
    return JsonText.object("origin", entry.get("origin"), "sequence", entry.get("sequence"));
  }

  private static String name(JsonObject place) {
    return place.getString("origin", "") + "/" + JsonText.number(place, "sequence");
  }

  /** How many entries it has read. */
  long count() {
    return count;
  }

  /** Why it cannot show all entries; null if it can. */
  @Nullable String gap() {
    return gap;
  }

  /** Whether the events add up to what the stream counts, once all are read. */
  boolean isExact() {
    return exact && gap == null;
  }
}
