package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A set of entries, kept as ranges of sequence numbers for each origin. An entry's <b>place</b> is
 * a JSON object with the members {@code origin} and {@code sequence}.
 */
final class EntrySet {
  /**
   * So many ranges of each origin are written to JSON, which keeps the set within a register's
   * size.
   */
  private static final int MAX_STORED_RANGES = 5000;

  /**
   * So many ranges of each origin are kept in memory. This limit is higher than the stored one,
   * because entries that come in random order leave many gaps, which close later.
   */
  private static final int MAX_RANGES = 300_000;

  /** For each origin, the first sequence number of each range with its last one, inclusive. */
  private final Map<String, NavigableMap<Long, Long>> origins = new TreeMap<>();

  private boolean lossy;

  EntrySet() {}

  /** Reads the members that {@link #writeTo} has added. */
  EntrySet(JsonObject json) {
    lossy = json.getBoolean("overflowed", false);
    JsonText.member(json, "ranges")
        .forEach(
            (origin, array) -> {
              List<Long> ends = array.asJsonArray().getValuesAs(JsonNumber::longValue);
              for (int i = 0; i < ends.size(); i += 2) {
                add(origin, ends.get(i), ends.get(i + 1));
              }
            });
  }

  JsonObject writeTo(JsonObject members) {
    JsonObjectBuilder ranges = JsonText.builder();
    boolean overflowed = lossy;
    for (var origin : origins.entrySet()) {
      overflowed |= origin.getValue().size() > MAX_STORED_RANGES;
      var kept = origin.getValue().entrySet().stream().limit(MAX_STORED_RANGES);
      var ends = kept.flatMap(range -> Stream.of(range.getKey(), range.getValue()));
      ranges.add(origin.getKey(), JsonText.array(ends.toList()));
    }
    return JsonText.merged(
        members, JsonText.object("ranges", ranges.build(), "overflowed", overflowed));
  }

  /** Whether it had more ranges than it could keep. */
  boolean isLossy() {
    return lossy;
  }

  /** Adds the entry that a response names, if it names one. */
  void add(JsonObject place) {
    if (place.containsKey("origin")) {
      long sequence = JsonText.number(place, "sequence");
      add(place.getString("origin"), sequence, sequence);
    }
  }

  private void add(String origin, long first, long last) {
    NavigableMap<Long, Long> ranges = origins.computeIfAbsent(origin, none -> new TreeMap<>());
    // Absorb each range that overlaps the new one or is adjacent to it, hence the + 1 and - 1.
    var near = ranges.floorEntry(last + 1);
    for (; near != null && near.getValue() >= first - 1; near = ranges.floorEntry(last + 1)) {
      first = Math.min(first, near.getKey());
      last = Math.max(last, near.getValue());
      ranges.remove(near.getKey());
    }
    if (ranges.size() < MAX_RANGES) {
      ranges.put(first, last);
    } else {
      lossy = true;
    }
  }

  void addAll(EntrySet other) {
    lossy |= other.lossy;
    other.origins.forEach((origin, ranges) -> ranges.forEach((from, to) -> add(origin, from, to)));
  }

  /** The entries that are in this set and not in the other. */
  EntrySet without(EntrySet other) {
    EntrySet rest = new EntrySet();
    rest.lossy = lossy;
    origins.forEach(
        (origin, ranges) ->
            sequences(ranges)
                .filter(sequence -> !other.contains(origin, sequence))
                .forEach(sequence -> rest.add(origin, sequence, sequence)));
    return rest;
  }

  /** The entries that are in both sets. */
  EntrySet within(EntrySet other) {
    return without(without(other));
  }

  boolean contains(JsonObject place) {
    return contains(place.getString("origin", ""), JsonText.number(place, "sequence"));
  }

  private boolean contains(String origin, long sequence) {
    var ranges = origins.get(origin);
    var range = ranges == null ? null : ranges.floorEntry(sequence);
    return range != null && range.getValue() >= sequence;
  }

  long size() {
    var ranges = origins.values().stream().flatMap(one -> one.entrySet().stream());
    return ranges.mapToLong(range -> range.getValue() - range.getKey() + 1).sum();
  }

  /** The members that name each entry in a correction. */
  Stream<String> events() {
    return origins.entrySet().stream()
        .flatMap(one -> sequences(one.getValue()).mapToObj(number -> event(one.getKey(), number)));
  }

  static String event(JsonObject place) {
    return event(place.getString("origin"), JsonText.number(place, "sequence"));
  }

  private static String event(String origin, long sequence) {
    return "\"origin\":" + JsonText.quote(origin) + ",\"sequence\":" + sequence;
  }

  private static LongStream sequences(Map<Long, Long> ranges) {
    return ranges.entrySet().stream()
        .flatMapToLong(range -> LongStream.rangeClosed(range.getKey(), range.getValue()));
  }
}
