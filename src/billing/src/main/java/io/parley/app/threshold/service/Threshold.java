package io.parley.app.threshold.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.Measure;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.payload.Decimals;
import io.parley.json.DefinitionJson;
import io.parley.json.JsonTree;
import io.parley.merkle.Hash;
import io.parley.replica.EntryAttributes;
import io.parley.replica.GroupCell;
import io.parley.replica.internal.kind.Definition;
import jakarta.json.JsonObjectBuilder;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A level for one of a view's values, such as a monthly quota. When a key's total for a period
 * reaches it, a {@link Notice} is appended.
 *
 * @param value the name of the view's value
 * @param at the level
 * @param key null if it applies to each key
 * @param defined in microseconds since the epoch; 0 until it is stored
 */
public record Threshold(
    String view, String name, String value, BigDecimal at, @Nullable String key, long defined) {
  static final String KIND = "threshold";

  /**
   * The kinds of values that can have thresholds. Whether any other kind ever reaches a level
   * depends on the order in which entries arrive.
   */
  private static final Set<Measure.Kind> KINDS =
      Set.of(Measure.Kind.COUNT, Measure.Kind.SUM, Measure.Kind.UNIQUE, Measure.Kind.MAX);

  /** Reads the body of a request. */
  static Threshold parse(String view, String name, String json) {
    return of(
        view,
        GroupCell.requireName(KIND, name),
        DefinitionJson.parse(json, List.of("value", "at", "key")),
        0);
  }

  static Threshold read(Definition stored) {
    var members =
        DefinitionJson.parse(stored.json(), List.of("view", "name", "value", "at", "key"));
    return of(text(members, "view"), text(members, "name"), members, stored.time());
  }

  private static Threshold of(
      String view, String name, Map<String, @Nullable Object> members, long defined) {
    BigDecimal at = Decimals.orNull(members.get("at"));
    if (at == null || at.signum() <= 0) {
      throw DefinitionJson.wrong("at", members.get("at"), "a number above 0");
    }
    String key = members.get("key") == null ? null : text(members, "key");
    EntryAttributes.check("key", key);
    // The level is part of a notice's id, so 10.0 must equal 10.
    return new Threshold(view, name, text(members, "value"), at.stripTrailingZeros(), key, defined);
  }

  private static String text(Map<String, @Nullable Object> members, String field) {
    if (members.get(field) instanceof String text) {
      return text;
    }
    throw DefinitionJson.wrong(field, members.get(field), "a string");
  }

  /** The name of its definition. It outlives a deletion, and so must not show a customer's name. */
  static String storedName(String view, String name) {
    return hash(view, name);
  }

  String storedName() {
    return storedName(view, name);
  }

  /**
   * Hashes some texts to 32 hex digits. They are joined by line breaks, so only the last one may
   * contain any. The result is in stored names and in the ids of notices, so it must not change.
   */
  static String hash(String... parts) {
    return Hash.sha256(String.join("\n", parts).getBytes(UTF_8)).hex().substring(0, 32);
  }

  public JsonObjectBuilder json() {
    JsonObjectBuilder json =
        DefinitionJson.object().add("name", name).add("value", value).add("at", at.toPlainString());
    return key == null ? json : json.add("key", key);
  }

  String stored() {
    return json().add("view", view).build().toString();
  }

  /** Why it cannot work under a definition of its view. */
  public Optional<String> problem(ViewDefinition definition) {
    if (definition.period() == null) {
      return Optional.of("a threshold needs \"period\" in the view's definition");
    }
    List<String> names =
        definition.values().stream()
            .filter(one -> KINDS.contains(one.kind()))
            .map(Measure::name)
            .toList();
    return names.contains(value)
        ? Optional.empty()
        : Optional.of(
            "value: got %s, want a count, sum, unique or max of the view, which has %s"
                .formatted(JsonTree.shown(value), names));
  }

  /** Whether it applies to a period, which it does unless that had ended before it was set. */
  boolean appliesTo(Period period) {
    return defined < period.end();
  }

  boolean isReachedBy(String total) {
    return new BigDecimal(total).compareTo(at) >= 0;
  }
}
