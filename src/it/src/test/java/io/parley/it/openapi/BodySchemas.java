package io.parley.it.openapi;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialects;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Validates JSON bodies, and compiles each schema at its first use. Thread-safe.
 *
 * <p>The description leaves objects open, so that clients accept the fields of later releases. Here
 * they are closed, so that a field that nobody has described is a mismatch.
 */
final class BodySchemas {
  /** Responses embed the payloads of users, which may exceed the parser's usual limits. */
  private static final ObjectMapper JSON =
      new ObjectMapper(
              JsonFactory.builder()
                  .enable(StreamReadFeature.USE_FAST_BIG_NUMBER_PARSER)
                  .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(Integer.MAX_VALUE)
                          .maxNumberLength(Integer.MAX_VALUE)
                          .maxNameLength(Integer.MAX_VALUE)
                          .maxStringLength(Integer.MAX_VALUE)
                          .build())
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  /** Durations follow ISO 8601. The strict format of RFC 3339 has no fractions, as in PT0.5S. */
  private static final SchemaRegistryConfig CONFIG =
      SchemaRegistryConfig.builder().strict("duration", false).locale(Locale.ENGLISH).build();

  private final SchemaRegistry registry =
      SchemaRegistry.withDialect(
          Dialects.getOpenApi30(), builder -> builder.schemaRegistryConfig(CONFIG));
  private final Map<JsonNode, Schema> compiled = new ConcurrentHashMap<>();
  private final UnaryOperator<JsonNode> references;

  /**
   * @param references follows a node's {@code $ref}, if it has one
   */
  BodySchemas(UnaryOperator<JsonNode> references) {
    this.references = references;
  }

  /** Says what is wrong with a body. A fault in many items of an array is listed once. */
  List<String> mismatches(JsonNode schema, byte[] body) {
    JsonNode json;
    try {
      json = JSON.readValue(body, JsonNode.class);
    } catch (IOException e) {
      return List.of("the body is not JSON");
    }
    return compiled.computeIfAbsent(schema, this::compile).validate(json).stream()
        .map(
            error ->
                "body%s: %s"
                    .formatted(
                        error.getInstanceLocation().toString().replaceAll("/\\d+(?=/|$)", "/*"),
                        error.getMessage()))
        .distinct()
        .toList();
  }

  private Schema compile(JsonNode schema) {
    Schema result = registry.getSchema(closed(schema));
    result.initializeValidators();
    return result;
  }

  private ObjectNode closed(JsonNode schema) {
    ObjectNode copy = withClosedChildren(schema);
    if (copy.has("properties") && !copy.has("additionalProperties")) {
      copy.put("additionalProperties", false);
    }
    return copy;
  }

  private ObjectNode withClosedChildren(JsonNode schema) {
    ObjectNode copy = references.apply(schema).deepCopy();
    copy.path("properties").properties().forEach(field -> field.setValue(closed(field.getValue())));
    for (String keyword : List.of("items", "additionalProperties")) {
      if (copy.path(keyword).isObject()) {
        copy.set(keyword, closed(copy.get(keyword)));
      }
    }
    replaceEach(copy.path("oneOf"), this::closed);
    replaceEach(copy.path("anyOf"), this::closed);
    // Each part of an allOf must accept the fields of the others, so only the whole is closed.
    replaceEach(copy.path("allOf"), this::withClosedChildren);
    for (JsonNode part : copy.path("allOf")) {
      part.path("properties")
          .fieldNames()
          .forEachRemaining(name -> copy.withObjectProperty("properties").withObjectProperty(name));
    }
    return copy;
  }

  private static void replaceEach(JsonNode schemas, UnaryOperator<JsonNode> change) {
    if (schemas instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, change.apply(array.get(i)));
      }
    }
  }
}
