package io.parley.released;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.yaml.snakeyaml.Yaml;

/** An OpenAPI description as sets of statements, so that two can be compared by set difference. */
final class ApiDescription {
  private final Map<?, ?> document;
  private final Set<String> routes = new TreeSet<>();
  private final Set<String> offers = new TreeSet<>();
  private final Set<String> demands = new TreeSet<>();

  ApiDescription(Path file) throws IOException {
    try (Reader text = Files.newBufferedReader(file)) {
      document = new Yaml().load(text);
    }
    part(document, "paths")
        .forEach(
            (path, methods) ->
                resolved(methods)
                    .forEach((method, route) -> route(method + " " + path, resolved(route))));
  }

  /** Each route's method and path, such as {@code get /api/v1/counters/{name}}. */
  Set<String> routes() {
    return new TreeSet<>(routes);
  }

  /** Routes, parameters, statuses, headers and fields: what a caller may rely on. */
  Set<String> offers() {
    return new TreeSet<>(offers);
  }

  /** The parameters, bodies and body fields that a caller must send. */
  Set<String> demands() {
    return new TreeSet<>(demands);
  }

  private void route(String route, Map<?, ?> description) {
    routes.add(route);
    offers.add(route);
    for (Object one : list(description, "parameters")) {
      Map<?, ?> parameter = resolved(one);
      String name = route + " > " + parameter.get("in") + " " + parameter.get("name");
      offers.add(name);
      schema(name, part(parameter, "schema"), demands);
      if (Boolean.TRUE.equals(parameter.get("required"))) {
        demands.add(name);
      }
    }
    Map<?, ?> request = part(description, "requestBody");
    content(route + " > request", request, demands);
    if (Boolean.TRUE.equals(request.get("required"))) {
      demands.add(route + " > body");
    }
    part(description, "responses")
        .forEach(
            (status, response) -> {
              String name = route + " > " + status;
              offers.add(name);
              for (Object header : part(resolved(response), "headers").keySet()) {
                offers.add(name + " > header " + header);
              }
              content(name, resolved(response), offers);
            });
  }

  private void content(String name, Map<?, ?> message, Set<String> required) {
    part(message, "content")
        .forEach(
            (type, body) -> schema(name + " " + type, part(resolved(body), "schema"), required));
  }

  /** A required field is a demand in a request, and an offer in a response. */
  private void schema(String name, Map<?, ?> schema, Set<String> required) {
    offers.add(name);
    if (schema.containsKey("type")) {
      offers.add(name + " is " + schema.get("type"));
    }
    list(schema, "enum").forEach(value -> offers.add(name + " may be " + value));
    list(schema, "required").forEach(field -> required.add(name + " > required " + field));
    part(schema, "properties")
        .forEach((field, value) -> schema(name + " > " + field, resolved(value), required));
    for (String inner : List.of("items", "additionalProperties")) {
      if (schema.get(inner) instanceof Map) {
        schema(name + " > " + inner, part(schema, inner), required);
      }
    }
    for (String group : List.of("allOf", "oneOf", "anyOf")) {
      list(schema, group).forEach(one -> schema(name, resolved(one), required));
    }
  }

  private Map<?, ?> part(Map<?, ?> parent, String key) {
    return parent.containsKey(key) ? resolved(parent.get(key)) : Map.of();
  }

  private static List<?> list(Map<?, ?> parent, String key) {
    return parent.get(key) instanceof List<?> items ? items : List.of();
  }

  private Map<?, ?> resolved(Object node) {
    Map<?, ?> found = (Map<?, ?>) node;
    if (found.get("$ref") instanceof String reference) {
      found = document;
      for (String key : reference.substring("#/".length()).split("/", -1)) {
        found = resolved(found.get(key));
      }
    }
    return found;
  }
}
