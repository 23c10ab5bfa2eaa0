package io.parley.api.data;

import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Names;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.node.state.CounterExpiryService;
import io.parley.replica.internal.CounterExpiry;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The routes of the rules by which idle counters expire, on a server or in memory. */
public record CounterExpiries(CounterExpiryService rules) {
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
  public DataWrite<?> put(String prefix, JsonFields fields) {
    CounterExpiry rule =
        new CounterExpiry(Names.check(prefix), TimeUnit.MICROSECONDS.convert(idle(fields)));
    return new DataWrite<>(
        rules.putting(rule), stored -> json(rule), List.of("expireCounters", prefix, rule.idle()));
  }

  /** Deletes the rule of a prefix. Respond with 204. */
  public DataWrite<?> delete(String prefix) {
    return new DataWrite<>(
        rules.deleting(Names.check(prefix)),
        deleted -> Json.object(),
        List.of("keepCounters", prefix));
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
