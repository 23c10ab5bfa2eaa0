package io.parley.api.data;

import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Names;
import io.parley.api.problem.Confirmation;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.node.state.CounterExpiryService;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.internal.CounterExpiry;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The routes of the rules by which idle counters expire, on a server or in memory.
 *
 * @param counters gives the shares of each counter under a prefix
 * @param now the node's time in microseconds
 */
public record CounterExpiries(
    CounterExpiryService rules, Function<String, Stream<List<CounterCell>>> counters, long now) {
  /** So many lost counters show the size of a mistake, and counting more would only take time. */
  private static final int MAX_COUNTED = 1000;

  private static final int MAX_NAMED = 3;

  private static final String IDLE = "idle";

  /** The fields of a rule's body. */
  public static final List<String> FIELDS = List.of(IDLE);

  /** The cleaner runs once a second, so it could not keep a shorter time. */
  private static final Duration SHORTEST = Duration.ofSeconds(1);

  private static final Duration LONGEST = Duration.ofDays(36_500);

  /** The rules that can apply to a counter that the caller may read. */
  public JsonObjectBuilder list(Rights rights) {
    List<CounterExpiry> visible =
        rules.all().stream()
            .filter(rule -> !rights.readablePrefixes(rule.prefix()).isEmpty())
            .toList();
    return Json.object().add("items", Json.array(visible, CounterExpiries::json));
  }

  /** Sets the rule of a prefix, and responds with it. */
  public DataWrite<?> put(String prefix, JsonFields fields, Confirmation confirmation) {
    CounterExpiry rule =
        new CounterExpiry(Names.check(prefix), TimeUnit.MICROSECONDS.convert(idle(fields)));
    return new DataWrite<>(
        confirmation.guard(rules.putting(rule), () -> losses(prefix, rule)),
        stored -> json(rule),
        List.of("expireCounters", prefix, rule.idle()));
  }

  /** Deletes the rule of a prefix. Respond with 204. */
  public DataWrite<?> delete(String prefix, Confirmation confirmation) {
    return new DataWrite<>(
        confirmation.guard(rules.deleting(Names.check(prefix)), () -> losses(prefix, null)),
        deleted -> Json.object(),
        List.of("keepCounters", prefix));
  }

  /**
   * Names the counters that go at once if a prefix gets this rule. Without one, the rule of a
   * shorter prefix may take over.
   */
  private List<String> losses(String prefix, @Nullable CounterExpiry rule) {
    List<CounterExpiry> before = rules.all();
    List<CounterExpiry> after =
        Stream.concat(
                before.stream().filter(one -> !one.prefix().equals(prefix)),
                Stream.ofNullable(rule))
            .toList();
    if (idleTime(after, prefix) >= idleTime(before, prefix)) {
      return List.of();
    }
    List<String> lost =
        counters
            .apply(prefix)
            .filter(shares -> isDue(after, shares) && !isDue(before, shares))
            .map(shares -> shares.get(0).name())
            .limit(MAX_COUNTED)
            .toList();
    if (lost.isEmpty()) {
      return List.of();
    }
    return List.of(
        "This would at once reset %s%d idle %s: %s%s."
            .formatted(
                lost.size() == MAX_COUNTED ? "at least " : "",
                lost.size(),
                lost.size() == 1 ? "counter" : "counters",
                lost.stream().limit(MAX_NAMED).map(Quoted::of).collect(Collectors.joining(", ")),
                lost.size() > MAX_NAMED ? " and others" : ""));
  }

  private boolean isDue(List<CounterExpiry> all, List<CounterCell> shares) {
    return shares.stream()
        .filter(share -> share.live() && !Counters.reserved(share.name()))
        .max(Comparator.comparingLong(CounterCell::timestamp))
        .filter(last -> now - last.timestamp() >= idleTime(all, last.name()))
        .isPresent();
  }

  private static long idleTime(List<CounterExpiry> all, String name) {
    return CounterExpiry.find(all, name).map(CounterExpiry::idle).orElse(Long.MAX_VALUE);
  }

  private static Duration idle(JsonFields fields) {
    Duration idle =
        fields
            .duration(IDLE, LONGEST)
            .orElseThrow(
                () -> RequestException.invalid("idle: got none, want a duration such as 10m"));
    if (idle.compareTo(SHORTEST) < 0 || idle.compareTo(LONGEST) > 0) {
      throw RequestException.invalid(
          "idle: got %s, want 1 second to %d days".formatted(idle, LONGEST.toDays()));
    }
    return idle;
  }

  private static JsonObjectBuilder json(CounterExpiry rule) {
    return Json.object()
        .add("prefix", rule.prefix())
        .add(IDLE, Duration.of(rule.idle(), ChronoUnit.MICROS).toString());
  }
}
