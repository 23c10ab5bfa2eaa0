package io.parley.node.token;

import static io.parley.json.JsonLibrary.PROVIDER;

import io.parley.access.Disclosure;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.access.Scope;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of {@link Claims}. It is signed and stored, so it must stay readable. The binding is a
 * last step of the chain, with the time 0.
 */
final class ClaimsJson {
  private static final String LASTING = " lasting-links";

  private ClaimsJson() {}

  static JsonObject write(Claims claims) {
    JsonArrayBuilder chain = PROVIDER.createArrayBuilder();
    for (Claims.Step step : claims.chain()) {
      chain.add(
          PROVIDER
              .createArrayBuilder()
              .add(step.id().text())
              .add(step.node())
              .add(step.issued().getEpochSecond()));
    }
    Claims.Binding binding = claims.binding();
    if (binding != null) {
      String text = binding.run() + (binding.lastingLinks() ? LASTING : "");
      chain.add(PROVIDER.createArrayBuilder().add(binding.generation().text()).add(text).add(0));
    }
    JsonObjectBuilder json = PROVIDER.createObjectBuilder().add("chain", chain);
    add(json, "name", claims.name());
    add(json, "issuer", claims.issuer());
    add(json, "alias", claims.alias());
    add(json, "roles", claims.roles().stream().map(Role::label).sorted().toList());
    add(json, "rights", RightsFormat.stored(claims.rights()));
    Claims.Owner owner = claims.owner();
    if (owner != null) {
      add(json, "user", owner.user());
      add(json, "userAt", owner.node());
    }
    Scope scope = claims.scope();
    if (scope != null) {
      add(json, "views", scope.views());
      add(json, "keys", scope.keys());
      add(json, "sites", scope.sites());
      Scope.Display display = scope.display();
      add(json, "shows", display.shows() == Disclosure.EVERYTHING ? "" : display.shows().label());
      add(json, "sellerName", display.sellerName());
      add(json, "customerName", display.customerName());
      Map<String, Set<String>> columns = display.columns();
      if (columns != null) {
        JsonObjectBuilder byView = PROVIDER.createObjectBuilder();
        columns.forEach(
            (view, names) -> byView.add(view, PROVIDER.createArrayBuilder(new TreeSet<>(names))));
        json.add("columns", byView);
      }
    }
    return json.build();
  }

  private static void add(JsonObjectBuilder json, String name, @Nullable String text) {
    if (text != null && !text.isEmpty()) {
      json.add(name, text);
    }
  }

  private static void add(JsonObjectBuilder json, String name, List<String> texts) {
    if (!texts.isEmpty()) {
      json.add(name, PROVIDER.createArrayBuilder(texts));
    }
  }

  /** Parses a JSON object. Any other text gives an empty object. */
  static JsonObject parse(String text) {
    try (JsonReader reader = PROVIDER.createReader(new StringReader(text))) {
      return reader.readObject();
    } catch (RuntimeException e) {
      return JsonValue.EMPTY_JSON_OBJECT;
    }
  }

  /**
   * Reads claims, or returns empty unless all of the JSON is understood, because an unknown member
   * may be a restriction. The test is that writing the claims gives the same JSON again.
   */
  static Optional<Claims> read(@Nullable JsonValue json) {
    try {
      return Optional.ofNullable(json)
          .map(one -> claims(one.asJsonObject()))
          .filter(claims -> write(claims).equals(json));
    } catch (RuntimeException e) {
      // JSON-P reports missing members and wrong types with several unchecked exceptions.
      return Optional.empty();
    }
  }

  private static Claims claims(JsonObject json) {
    List<Claims.Step> chain = json.getJsonArray("chain").getValuesAs(ClaimsJson::step);
    Claims.Step last = chain.get(chain.size() - 1);
    Claims.Binding binding = null;
    // A last step with the time 0 is the binding. In place of a node, it has the run and a flag.
    if (last.issued().equals(Instant.EPOCH)) {
      long run = Long.parseLong(last.node().replace(LASTING, ""));
      binding =
          new Claims.Binding(
              last.id(), run, last.node().endsWith(LASTING), json.getString("alias", ""));
      chain = chain.subList(0, chain.size() - 1);
    }
    TokenId id = chain.get(0).id();
    return new Claims(
        chain,
        json.getString("name", ""),
        json.getString("issuer", ""),
        json.containsKey("user")
            ? new Claims.Owner(json.getString("user"), json.getString("userAt", ""))
            : null,
        texts(json, "roles").stream()
            .flatMap(label -> Role.of(label).stream())
            .collect(Collectors.toUnmodifiableSet()),
        RightsFormat.parse(json.getString("rights", null)),
        id.kind() == TokenId.Kind.LINK
            ? new Scope(
                texts(json, "views"),
                texts(json, "keys"),
                texts(json, "sites"),
                id.expires(),
                display(json))
            : null,
        binding);
  }

  private static Scope.Display display(JsonObject json) {
    JsonObject columns = json.getJsonObject("columns");
    return new Scope.Display(
        Disclosure.of(json.getString("shows", Disclosure.EVERYTHING.label())).orElseThrow(),
        columns == null
            ? null
            : columns.keySet().stream()
                .collect(Collectors.toMap(view -> view, view -> Set.copyOf(texts(columns, view)))),
        json.getString("sellerName", ""),
        json.getString("customerName", ""));
  }

  private static Claims.Step step(JsonArray json) {
    return new Claims.Step(
        TokenId.parse(json.getString(0)),
        json.getString(1),
        Instant.ofEpochSecond(json.getJsonNumber(2).longValueExact()));
  }

  private static List<String> texts(JsonObject json, String name) {
    return json.containsKey(name)
        ? json.getJsonArray(name).getValuesAs(JsonString::getString)
        : List.of();
  }
}
