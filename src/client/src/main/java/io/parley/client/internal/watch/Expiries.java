package io.parley.client.internal.watch;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * When the values of a live map expire, in case no node reports it. Any thread may call {@link
 * #isEmpty} and {@link #isDue}, and the other methods need the map's lock.
 *
 * <p>A value expires by its node's clock, of which the client has two estimates. One is its own
 * clock, which may be wrong either way. The other counts the value's lifetime from its arrival,
 * which is never early, but late by the value's age at that time. A map without a connection goes
 * by the earlier one. A connected map goes by the later one, so that it agrees with its node
 * whatever the client's clock says. It needs that estimate only if the node has gone silent.
 */
final class Expiries<V> {
  private static final String EXPIRES = "expires";
  private static final String RIVALS = "rivals";

  /**
   * The next expiry of a name. The times are the two estimates, in milliseconds since the epoch.
   *
   * @param rest what the name's other values amount to; empty if it has none
   * @param next the first expiry of those values
   */
  record Expiry<V>(
      String name, long early, long late, Optional<V> rest, @Nullable Expiry<V> next) {}

  private final Map<String, Expiry<V>> byName = new HashMap<>();
  private final NavigableSet<Expiry<V>> byEarly =
      new TreeSet<>(Comparator.<Expiry<V>>comparingLong(Expiry::early).thenComparing(Expiry::name));
  private final NavigableSet<Expiry<V>> byLate =
      new TreeSet<>(Comparator.<Expiry<V>>comparingLong(Expiry::late).thenComparing(Expiry::name));
  private volatile long firstEarly = Long.MAX_VALUE;
  private volatile long firstLate = Long.MAX_VALUE;

  /**
   * Returns the first expiry in a name's event, or null if nothing in it expires. What remains
   * after each expiry is decoded now, so that a reader of the map never runs the application's
   * code.
   */
  static <V> @Nullable Expiry<V> first(
      String name, JsonObject event, long now, Function<JsonObject, @Nullable V> decode) {
    if (!mayExpire(event)) {
      return null;
    }
    List<JsonObject> values = new ArrayList<>(List.of(event));
    values.addAll(event.objects(RIVALS, rival -> rival));
    JsonObject first =
        values.stream()
            .filter(value -> value.has(EXPIRES))
            .min(Comparator.comparingLong(value -> millis(value, EXPIRES)))
            .orElse(null);
    if (first == null) {
      return null;
    }
    values.remove(first);
    long byClock = millis(first, EXPIRES);
    long byLifetime = now + byClock - millis(first, "timestamp");
    Optional<JsonObject> rest =
        values.isEmpty() ? Optional.empty() : Optional.of(withValues(event, values));
    return new Expiry<>(
        name,
        Math.min(byClock, byLifetime),
        Math.max(byClock, byLifetime),
        rest.map(decode),
        rest.map(others -> first(name, others, now, decode)).orElse(null));
  }

  static boolean mayExpire(JsonObject event) {
    return event.has(EXPIRES) || event.has(RIVALS);
  }

  private static long millis(JsonObject value, String field) {
    return Instant.parse(value.text(field)).toEpochMilli();
  }

  /** The event of the same element with only these values, the latest first. */
  private static JsonObject withValues(JsonObject event, List<JsonObject> values) {
    Map<String, String> fields = fields(values.getFirst());
    for (String field : List.of("member", "version")) {
      if (event.has(field)) {
        fields.put(field, event.json(field));
      }
    }
    fields.put(
        RIVALS, Json.array(values.subList(1, values.size()), rival -> Json.object(fields(rival))));
    return new JsonObject(fields);
  }

  private static Map<String, String> fields(JsonObject object) {
    Map<String, String> fields = new HashMap<>();
    object.names().forEach(name -> fields.put(name, object.json(name)));
    return fields;
  }

  /** Replaces a name's expiry; null for none. */
  void set(String name, @Nullable Expiry<V> expiry) {
    Expiry<V> old = expiry == null ? byName.remove(name) : byName.put(name, expiry);
    if (old != null) {
      byEarly.remove(old);
      byLate.remove(old);
    }
    if (expiry != null) {
      byEarly.add(expiry);
      byLate.add(expiry);
    }
  }

  /**
   * Shows the changes to {@link #isDue}. Call it once the values are published, or a reader would
   * find nothing due, and then get an expired value.
   */
  void announce() {
    firstEarly = byEarly.isEmpty() ? Long.MAX_VALUE : byEarly.first().early();
    firstLate = byLate.isEmpty() ? Long.MAX_VALUE : byLate.first().late();
  }

  boolean isEmpty() {
    return firstEarly == Long.MAX_VALUE;
  }

  boolean isDue(long now, BooleanSupplier connected) {
    return now >= firstEarly && (now >= firstLate || !connected.getAsBoolean());
  }

  /** Removes the expiries that are due, and returns what remains under their names. */
  Map<String, Optional<V>> takeDue(long now, boolean connected) {
    Map<String, Optional<V>> rests = new HashMap<>();
    NavigableSet<Expiry<V>> order = connected ? byLate : byEarly;
    while (!order.isEmpty() && now >= (connected ? order.first().late() : order.first().early())) {
      Expiry<V> due = order.first();
      rests.put(due.name(), due.rest());
      set(due.name(), due.next());
    }
    return rests;
  }
}
