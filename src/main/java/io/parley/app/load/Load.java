package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What one run has added to a stream, together with the runs that resumed it after a failure. It
 * names only its own entries, and none that it found there.
 */
final class Load {
  /** Keeps the record within a register's size, although others append between its batches. */
  private static final int MAX_RANGES = 5000;

  final long number;
  final String file;
  final String time;

  /** Where the source stood before. */
  final JsonObject start;

  /** The first and last number in the source, for rows without ids. The last may be lower. */
  final long first;

  long last;

  /** The number of the row that has the number {@link #first}. */
  final long firstRow;

  /** For rows with ids: the first and last sequence number of each run of entries, by origin. */
  private final Map<String, List<Long>> ranges = new TreeMap<>();

  /** The identities of the entries whose response has not come. */
  final List<String> unconfirmed = new ArrayList<>();

  /** How many of its rows are stored beside an old entry with their id. */
  long reused;

  long replaced;
  boolean finished;
  boolean undone;

  /** Whether it has more ranges than it could keep. */
  boolean overflowed;

  /** How many of its entries were erased or voided before it was undone. */
  long removed;

  Load(long number, String file, Bookmark start, long firstRow) {
    this.number = number;
    this.file = file;
    this.time = Instant.now().toString();
    this.start = start.position();
    this.first = start.entries() + 1;
    this.last = start.entries();
    this.firstRow = firstRow;
  }

  Load(JsonObject json) {
    this.number = JsonText.number(json, "number");
    this.file = json.getString("file", "");
    this.time = json.getString("time", Instant.EPOCH.toString());
    this.start = JsonText.member(json, "start");
    this.first = JsonText.number(json, "first");
    this.last = JsonText.number(json, "last");
    this.firstRow = JsonText.number(json, "firstRow");
    JsonText.member(json, "ranges")
        .forEach(
            (origin, ends) ->
                ranges.put(
                    origin,
                    new ArrayList<>(ends.asJsonArray().getValuesAs(JsonNumber::longValue))));
    unconfirmed.addAll(JsonText.texts(json, "unconfirmed"));
    this.replaced = JsonText.number(json, "replaced");
    this.reused = JsonText.number(json, "reused");
    this.finished = json.getBoolean("finished", false);
    this.undone = json.getBoolean("undone", false);
    this.overflowed = json.getBoolean("overflowed", false);
    this.removed = JsonText.number(json, "removed");
  }

  JsonObject json() {
    JsonObjectBuilder origins = JsonText.builder();
    ranges.forEach((origin, ends) -> origins.add(origin, JsonText.array(ends)));
    return JsonText.object(
        "number",
        number,
        "file",
        file,
        "time",
        time,
        "start",
        start,
        "first",
        first,
        "last",
        last,
        "firstRow",
        firstRow,
        "ranges",
        origins.build(),
        "unconfirmed",
        unconfirmed,
        "replaced",
        replaced,
        "reused",
        reused,
        "finished",
        finished,
        "undone",
        undone,
        "overflowed",
        overflowed,
        "removed",
        removed);
  }

  /** What users call it. */
  String name(String source) {
    return source + "@" + number;
  }

  JsonObject summary(String source) {
    String state = finished ? "finished" : "interrupted";
    return JsonText.object(
        "load",
        name(source),
        "file",
        file,
        "time",
        time,
        "entries",
        entries(),
        "replaced",
        replaced,
        "state",
        undone ? "undone" : state);
  }

  long entries() {
    long count = last - first + 1 + unconfirmed.size();
    for (List<Long> ends : ranges.values()) {
      for (int i = 0; i < ends.size(); i += 2) {
        count += ends.get(i + 1) - ends.get(i) + 1;
      }
    }
    return count;
  }

  boolean isEmpty() {
    return entries() == 0 && replaced == 0 && !overflowed;
  }

  /** Notes the node's response to a row's correction. A row that came back is this load's. */
  void corrected(Row row, JsonObject result) {
    if (row.standing == Standing.CHANGED || row.standing == Standing.CORRECTED) {
      replaced++;
    } else {
      stored(result);
    }
  }

  /** Notes the entry that a response names. */
  void stored(JsonObject result) {
    long sequence = JsonText.number(result, "sequence");
    List<Long> ends = ranges.computeIfAbsent(result.getString("origin"), none -> new ArrayList<>());
    if (!ends.isEmpty() && ends.get(ends.size() - 1) == sequence - 1) {
      ends.set(ends.size() - 1, sequence);
    } else if (ends.size() < 2 * MAX_RANGES) {
      ends.addAll(List.of(sequence, sequence));
    } else {
      overflowed = true;
    }
  }

  /** Gives the members that name each of its entries in a correction. */
  void forEachEvent(String source, Consumer<String> events) {
    for (long sequence = first; sequence <= last; sequence++) {
      events.accept(
          BatchSender.OWN
              + "\"source\":%s,\"sourceSequence\":%s".formatted(JsonText.quote(source), sequence));
    }
    ranges.forEach(
        (origin, ends) -> {
          for (int i = 0; i < ends.size(); i += 2) {
            for (long sequence = ends.get(i); sequence <= ends.get(i + 1); sequence++) {
              events.accept(
                  "\"origin\":%s,\"sequence\":%s".formatted(JsonText.quote(origin), sequence));
            }
          }
        });
    unconfirmed.forEach(events);
  }
}
