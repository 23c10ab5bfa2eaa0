package io.parley.app.load;

import io.parley.app.load.option.JsonText;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a load did not append because another file has equal ones. They keep their sequence
 * numbers, so that the identity of every other row does not depend on what else was loaded.
 */
final class SkippedRows {
  /** Keeps a load's record within a register's size. */
  static final int MAX_RANGES = 5000;

  /** Stands for the number of a provider's load if that is not known. */
  static final long ANY_LOAD = Long.MAX_VALUE;

  /**
   * The sources of the files whose entries stand for these rows, each with the number of its last
   * load that may have such an entry.
   */
  final Map<String, Long> providers = new TreeMap<>();

  /** The first sequence number of each range of skipped rows, with its last one, inclusive. */
  private final NavigableMap<Long, Long> ranges = new TreeMap<>();

  SkippedRows() {}

  SkippedRows(JsonObject json) {
    JsonObject loads = JsonText.member(json, "loads");
    for (String source : JsonText.texts(json, "providers")) {
      providers.put(source, loads.containsKey(source) ? JsonText.number(loads, source) : ANY_LOAD);
    }
    if (json.containsKey("numbers")) {
      List<Long> ends = json.getJsonArray("numbers").getValuesAs(JsonNumber::longValue);
      for (int i = 0; i < ends.size(); i += 2) {
        ranges.put(ends.get(i), ends.get(i + 1));
      }
    }
  }

  /** Null if there are none. */
  @Nullable JsonObject json() {
    var ends = ranges.entrySet().stream().flatMap(one -> Stream.of(one.getKey(), one.getValue()));
    JsonObjectBuilder loads = JsonText.builder();
    providers.forEach(
        (source, load) -> {
          if (load != ANY_LOAD) {
            loads.add(source, load);
          }
        });
    return ranges.isEmpty()
        ? null
        : JsonText.object(
            "providers", providers.keySet(), "loads", loads.build(), "numbers", ends.toList());
  }

  /** Adds the skipped rows of a batch. */
  void add(List<Row> batch) {
    for (Row row : batch) {
      long number = row.end.entries();
      if (row.providers != null && !contains(number)) {
        row.providers.forEach((source, load) -> providers.merge(source, load, Math::max));
        // Rows come in order, so a number either extends the range before it or begins a new one.
        ranges.put(contains(number - 1) ? ranges.floorKey(number) : number, number);
      }
    }
  }

  boolean contains(long number) {
    var range = ranges.floorEntry(number);
    return range != null && range.getValue() >= number;
  }

  long size() {
    return ranges.entrySet().stream().mapToLong(one -> one.getValue() - one.getKey() + 1).sum();
  }
}
