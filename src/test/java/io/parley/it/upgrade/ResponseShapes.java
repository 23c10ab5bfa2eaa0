package io.parley.it.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.it.server.Nodes;
import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import io.parley.released.Released;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Calls a node and collects the shape of its responses, one line for each status, header, JSON
 * field and metric. Values are left out, because they differ from run to run.
 */
final class ResponseShapes {
  /** Headers that the server chooses. */
  private static final Set<String> TRANSPORT =
      Set.of("connection", "content-length", "date", "keep-alive", "server", "transfer-encoding");

  /** Objects whose keys depend on what happened before. */
  private static final Set<String> VARYING = Set.of("refusedByReason");

  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  private final NodeClient node;
  private final String unique;
  private final Set<String> lines = new TreeSet<>();

  /** {@code unique} replaces each {@code @} in paths and bodies, so that lines keep their text. */
  ResponseShapes(NodeClient node, String unique) {
    this.node = node;
    this.unique = unique;
  }

  Answer get(String path, String... headers) {
    return call("GET", path, null, null, headers);
  }

  Answer json(String method, String path, String body, String... headers) {
    return call(method, path, NodeClient.JSON, body, headers);
  }

  Answer call(String method, String path, String type, String body, String... headers) {
    Answer response =
        node.call(
            method,
            path.replace("@", unique),
            type,
            body == null ? null : body.replace("@", unique),
            headers);
    String request = method + " " + path.replaceAll("~\\w+/\\d+|(?<=after=)[^&]+", "_");
    add(request + " " + response.status(), response);
    return response;
  }

  private void add(String name, Answer response) {
    for (String header : response.headers().map().keySet()) {
      if (!TRANSPORT.contains(header.toLowerCase(Locale.ROOT))) {
        lines.add(name + " header " + header.toLowerCase(Locale.ROOT));
      }
    }
    String type = response.headers().firstValue("Content-Type").orElse("").replaceAll(";.*", "");
    lines.add((name + " " + type).strip());
    if (type.endsWith("json")) {
      fields(name + " $", response.json());
    }
    if (response.status() >= 400) {
      lines.add(name + " " + response.json().getString("type"));
    }
  }

  /** Adds the fields of a value that did not come from {@link #call}, such as an event. */
  void fields(String name, JsonValue value) {
    switch (value.getValueType()) {
      case OBJECT -> {
        lines.add(name + " object");
        value
            .asJsonObject()
            .forEach(
                (key, field) ->
                    fields(
                        name + "." + key,
                        VARYING.contains(key) ? JsonValue.EMPTY_JSON_ARRAY : field));
      }
      case ARRAY -> {
        lines.add(name + " array");
        value.asJsonArray().stream()
            .filter(item -> item.getValueType() == JsonValue.ValueType.OBJECT)
            .forEach(item -> fields(name + "[]", item));
      }
      case STRING -> lines.add(name + " string");
      case NUMBER -> lines.add(name + " number");
      case TRUE, FALSE -> lines.add(name + " boolean");
      case NULL -> {}
    }
  }

  /** Adds the type of each metric, and the name and labels of each series. */
  void metrics() {
    for (String line : get("/metrics").expect(200).body().lines().toList()) {
      if (line.startsWith("# TYPE ")) {
        lines.add("metric " + line.substring("# TYPE ".length()));
      } else if (!line.startsWith("#")) {
        String series = "series " + line.replaceAll("[{ ].*", "");
        lines.add(series);
        LABEL.matcher(line).results().forEach(label -> lines.add(series + " " + label.group()));
      }
    }
  }

  /**
   * Fails unless every line of the released file was seen. Saves what was seen beside the nodes'
   * folders: a run on a new release's WAR gives that release's file.
   */
  void assertCoverReleased(String file) throws IOException {
    Files.write(Nodes.folder().resolve(file), lines);
    List<String> released = Files.readAllLines(Released.LATEST.file(file));
    assertFalse(released.isEmpty(), file);
    assertEquals(
        List.of(),
        released.stream().filter(line -> !lines.contains(line)).toList(),
        "removed or changed since " + Released.LATEST);
  }
}
