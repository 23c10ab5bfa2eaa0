package io.parley.api.data;

import io.parley.api.http.Names;
import io.parley.api.http.QueryFlag;
import io.parley.api.problem.RequestException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which counters and registers a caller wants to watch: by name or by prefix. */
public record WatchQuery(
    Set<String> counter,
    Set<String> counters,
    Set<String> register,
    Set<String> registers,
    boolean synced) {
  static final String COUNTER = "counter";
  static final String COUNTERS = "counters";
  static final String REGISTER = "register";
  static final String REGISTERS = "registers";
  static final String SYNCED = "synced";

  /** Limits names and prefixes, because every change is checked against each of them. */
  private static final int MAX = 64;

  /** Reads query parameters; throws a {@link RequestException} if they ask for nothing. */
  public static WatchQuery of(Map<String, List<String>> query) {
    WatchQuery asked =
        new WatchQuery(
            names(query, COUNTER),
            prefixes(query, COUNTERS),
            names(query, REGISTER),
            prefixes(query, REGISTERS),
            QueryFlag.of(SYNCED, given(query, SYNCED).findFirst().orElse(null)));
    long all =
        Stream.of(asked.counter, asked.counters, asked.register, asked.registers)
            .mapToInt(Set::size)
            .sum();
    if (all < 1 || all > MAX) {
      throw RequestException.invalid(
          "query: got %d names and prefixes, want 1 to %d of %s"
              .formatted(all, MAX, List.of(COUNTER, COUNTERS, REGISTER, REGISTERS)));
    }
    return asked;
  }

  private static Set<String> names(Map<String, List<String>> query, String parameter) {
    return given(query, parameter).map(Names::check).collect(Collectors.toUnmodifiableSet());
  }

  private static Set<String> prefixes(Map<String, List<String>> query, String parameter) {
    return given(query, parameter).map(Names::prefix).collect(Collectors.toUnmodifiableSet());
  }

  private static Stream<String> given(Map<String, List<String>> query, String parameter) {
    return query.getOrDefault(parameter, List.of()).stream();
  }
}
