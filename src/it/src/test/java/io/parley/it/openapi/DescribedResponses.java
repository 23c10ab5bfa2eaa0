package io.parley.it.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;

/** Compares a response's status, media type and JSON body with openapi.yaml. Thread-safe. */
final class DescribedResponses {
  static final DescribedResponses TODAY =
      new DescribedResponses(Path.of("src/server/src/main/resources/META-INF/openapi.yaml"));

  private static final String APPLICATION = "/parley";

  private record Route(String method, String template, Pattern path, JsonNode responses) {}

  private final JsonNode description;
  private final List<Route> routes = new ArrayList<>();
  private final BodySchemas schemas = new BodySchemas(this::resolved);

  private DescribedResponses(Path file) {
    try (Reader text = Files.newBufferedReader(file)) {
      description = new ObjectMapper().valueToTree(new Yaml().load(text));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    for (Map.Entry<String, JsonNode> path : description.get("paths").properties()) {
      for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
        routes.add(
            new Route(
                method.getKey().toUpperCase(Locale.ROOT),
                path.getKey(),
                pattern(path.getKey()),
                method.getValue().path("responses")));
      }
    }
    // A brace sorts after the letters, so /checkpoints/policy wins over /checkpoints/{id}.
    routes.sort(Comparator.comparing(Route::template));
  }

  private static Pattern pattern(String template) {
    // A tile's index has slashes, which no parameter of a path can describe.
    return Pattern.compile(
        APPLICATION + template.replace("{index}", ".+").replaceAll("\\{\\w+}", "[^/]+") + "/?");
  }

  /** Lists the mismatches, in words that are the same for all calls with the same fault. */
  List<String> mismatches(Exchange exchange) {
    String path = exchange.request().uri().getRawPath();
    if (!path.startsWith(APPLICATION + "/api/v1")) {
      return List.of();
    }
    String method = exchange.request().method();
    String describedMethod = method.equals("HEAD") ? "GET" : method;
    Optional<Route> route =
        routes.stream()
            .filter(one -> one.method().equals(describedMethod))
            .filter(one -> one.path().matcher(path).matches())
            .findFirst();
    String name = route.map(Route::template).orElse(path);
    return route.map(one -> ofRoute(one, exchange)).orElseGet(() -> ofAnyPath(exchange)).stream()
        .map(fault -> "%s %s %d: %s".formatted(method, name, exchange.status(), fault))
        .toList();
  }

  private List<String> ofRoute(Route route, Exchange exchange) {
    int status = exchange.status();
    JsonNode response = route.responses().get(Integer.toString(status));
    if (response != null) {
      return ofContent(response, exchange);
    }
    boolean undeployed = status == 404 && exchange.isServersErrorPage();
    return undeployed || status == 405 || status == 501
        ? ofAnyPath(exchange)
        : List.of("the status is not described");
  }

  /** The description's introduction covers OPTIONS, and says that every error is a problem. */
  private List<String> ofAnyPath(Exchange exchange) {
    if (exchange.status() >= 400) {
      return ofContent(description.requiredAt("/components/responses/InvalidRequest"), exchange);
    }
    return exchange.request().method().equals("OPTIONS")
        ? List.of()
        : List.of("the route is not described");
  }

  private List<String> ofContent(JsonNode response, Exchange exchange) {
    if (exchange.isServersErrorPage()) {
      return List.of();
    }
    JsonNode content = resolved(response).path("content");
    if (content.isEmpty() || ProseRules.acknowledgesKnative(exchange)) {
      return exchange.hasBody() ? List.of("no body is described") : List.of();
    }
    String type = withoutParameters(exchange.contentType());
    for (Map.Entry<String, JsonNode> described : content.properties()) {
      if (withoutParameters(described.getKey()).equals(type)) {
        boolean json = type.equals("application/json") || type.endsWith("+json");
        return json ? ofJson(described.getValue().get("schema"), exchange) : List.of();
      }
    }
    return content.has("*/*") ? List.of() : List.of("the media type is not described: " + type);
  }

  private List<String> ofJson(JsonNode schema, Exchange exchange) {
    if (exchange.body().isEmpty()
        || exchange.request().method().equals("HEAD")
        || ProseRules.hidesValue(exchange)) {
      return List.of();
    }
    return schemas.mismatches(
        ProseRules.returnsPatternPolicy(exchange)
            ? description.requiredAt("/components/schemas/PatternPolicy")
            : schema,
        exchange.body().get());
  }

  private static String withoutParameters(String mediaType) {
    return mediaType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
  }

  private JsonNode resolved(JsonNode node) {
    return node.has("$ref")
        ? resolved(description.requiredAt(node.get("$ref").asText().substring(1)))
        : node;
  }
}
