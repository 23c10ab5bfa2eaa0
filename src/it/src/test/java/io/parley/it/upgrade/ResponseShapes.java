package io.parley.it.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.api.ApiClient;
import io.parley.it.api.ApiClient.Answer;
import io.parley.it.server.Server;
import io.parley.it.support.Eventually;
import io.parley.it.support.NodeClient;
import io.parley.released.Observations;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Calls a node and collects the shape of its responses, one line for each status, header, JSON
 * field, event and metric.
 *
 * <p>Each line begins with the request as the test wrote it, so the text of a released request must
 * not change. What differs by run is a placeholder: {@code @} or a {@linkplain #let name in
 * braces}. A {@code #label} after the path is not sent; it tells requests to one path apart.
 */
final class ResponseShapes {
  /** Headers that the server chooses. */
  private static final Set<String> TRANSPORT =
      Set.of("connection", "content-length", "date", "keep-alive", "server", "transfer-encoding");

  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  /** Labels whose values callers choose. */
  private static final Set<String> CHOSEN =
      Set.of("group", "name", "partition", "sink", "site", "stream", "view");

  private final ApiClient node;
  private final Map<String, String> placeholders = new HashMap<>();
  private final Observations seen = new Observations();

  /** {@code unique} replaces each {@code @} in paths, headers and bodies. */
  ResponseShapes(Server server, String unique) {
    this.node = new ApiClient(URI.create(server.url()).getPort());
    placeholders.put("@", unique);
  }

  /** From now on, sends the value in place of the name in braces. */
  void let(String name, Object value) {
    placeholders.put("{" + name + "}", value.toString());
  }

  private String filled(String text) {
    String filled = text;
    for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
      filled = filled.replace(placeholder.getKey(), placeholder.getValue());
    }
    return filled;
  }

  private String target(String path) {
    return filled(path.replaceFirst("#.*", ""));
  }

  Answer get(String path, String... headers) {
    return call("GET", path, null, null, headers);
  }

  /** Records totals that the node gives only with {@code partial=true}, under the path without. */
  Answer getPartial(String path, String... headers) {
    node.get(target(path), headers).is(409);
    Answer response = node.get(target(path) + "&partial=true", headers);
    add("GET", path, response, UnaryOperator.identity());
    return response;
  }

  /** Reads without recording, for a response whose shape is not settled yet. */
  Answer peek(String path) {
    return node.get(target(path));
  }

  /** Changes the stream {@code @} without recording, because the response races with the effect. */
  void setPolicy(String policy) {
    byte[] body = policy.replace('\'', '"').getBytes(UTF_8);
    String[] headers = {"Content-Type", NodeClient.JSON, "Parley-Nodes", "all"};
    node.call("PATCH", target("/streams/@?confirm=true"), body, headers).is(200);
  }

  /** Reads a list that other tests add to. Records only this test's items, and not the paging. */
  Answer getOwn(String path) {
    return getOwn(path, "@");
  }

  /** As above, with the items that contain this text. */
  Answer getOwn(String path, String text) {
    Answer response = peek(path);
    add("GET", path, response, page -> only(filled(text), page.asJsonObject()));
    return response;
  }

  /** Leaves out a page's paging fields, and the items that do not contain the text. */
  static JsonObject only(String text, JsonObject page) {
    JsonObjectBuilder own = Json.createObjectBuilder(page).remove("next").remove("more");
    List<JsonValue> items =
        page.getJsonArray("items").stream().filter(item -> item.toString().contains(text)).toList();
    return own.add("items", Json.createArrayBuilder(items)).build();
  }

  /** Records only the link to the second page of a list, whose first item may be any test's. */
  void next(String path) {
    fields("GET " + path + " 200 $.next", peek(path + "?limit=1").is(200).json().get("next"));
  }

  /** Single quotes in the body stand for double quotes. */
  Answer json(String method, String path, String body, String... headers) {
    return call(method, path, NodeClient.JSON, body.replace('\'', '"'), headers);
  }

  Answer call(String method, String path, String type, String body, String... headers) {
    return send(method, path, type, body == null ? null : filled(body).getBytes(UTF_8), headers);
  }

  Answer send(String method, String path, String type, byte[] body, String... headers) {
    List<String> all = new ArrayList<>(List.of(headers));
    if (type != null) {
      all.addAll(List.of("Content-Type", type));
    }
    Answer response =
        node.call(
            method, target(path), body, all.stream().map(this::filled).toArray(String[]::new));
    add(method, path, response, UnaryOperator.identity());
    return response;
  }

  /**
   * Adds the fields of each line of a response, except for the reports of progress, which only a
   * slow call has. Returns the field {@code end} of the last line.
   */
  JsonObject lines(String method, String path, String json) {
    byte[] body = json == null ? null : filled(json.replace('\'', '"')).getBytes(UTF_8);
    Answer response =
        node.call(method, target(path), body, "Content-Type", NodeClient.JSON).is(200);
    String name = head(method, path, 200, response.headers());
    List<JsonObject> lines =
        response.text().lines().map(line -> parse(line).asJsonObject()).toList();
    lines.stream()
        .filter(line -> !line.containsKey("percent"))
        .forEach(line -> fields(name + " $", line));
    return lines.get(lines.size() - 1).getJsonObject("end");
  }

  private void add(String method, String path, Answer response, UnaryOperator<JsonValue> part) {
    String name = head(method, path, response.status(), response.headers());
    if (mediaType(response.headers()).endsWith("json")) {
      fields(name + " $", part.apply(parse(response.text())));
    }
    if (response.status() >= 400) {
      seen.add(name + " " + response.json().getString("type"));
    }
  }

  /** Adds a response's status, headers and media type. Returns the start of its lines. */
  private String head(String method, String path, int status, Map<String, List<String>> headers) {
    String name =
        method + " " + path.replaceAll("~\\w+/\\d+|(?<=after=)[^&#]+", "_") + " " + status;
    headers.keySet().stream()
        .map(header -> header.toLowerCase(Locale.ROOT))
        .filter(header -> !TRANSPORT.contains(header))
        .forEach(header -> seen.add(name + " header " + header));
    seen.add(name + " " + mediaType(headers));
    return name;
  }

  private static String mediaType(Map<String, List<String>> headers) {
    return headers.entrySet().stream()
        .filter(header -> header.getKey().equalsIgnoreCase("Content-Type"))
        .map(header -> header.getValue().get(0).replaceAll(";.*", ""))
        .findFirst()
        .orElse("");
  }

  private static JsonValue parse(String json) {
    try (JsonReader reader = Json.createReader(new StringReader(json))) {
      return reader.readValue();
    }
  }

  /** Adds the fields of a value that did not come from {@link #call}. */
  void fields(String name, JsonValue value) {
    seen.fields(name, value);
  }

  /** Adds a value that programs test for. */
  void value(String name, String value) {
    seen.add(name + " is " + value);
  }

  /** Adds the name, the parts and the data's fields of a stream's first events. */
  void events(String path, int count) throws Exception {
    HttpResponse<InputStream> response = node.stream(target(path), "Accept", "text/event-stream");
    try (BufferedReader in = new BufferedReader(new InputStreamReader(response.body(), UTF_8))) {
      assertEquals(200, response.statusCode(), path);
      String name = head("GET", path, 200, response.headers().map());
      for (int i = 0; i < count; i++) {
        Map<String, String> event = nextEvent(in);
        String line = name + " event " + event.getOrDefault("event", "message");
        event.keySet().forEach(part -> seen.add(line + " has " + part));
        if (event.containsKey("data")) {
          fields(line + " $", parse(event.get("data")));
        }
      }
    }
  }

  /** Unlike a browser, this also returns an event that has no data. */
  private static Map<String, String> nextEvent(BufferedReader in) throws IOException {
    long start = System.nanoTime();
    Map<String, String> event = new HashMap<>();
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] field = line.split(": ?", 2);
      if (line.isEmpty() && !event.isEmpty()) {
        return event;
      } else if (Set.of("event", "id", "data").contains(field[0])) {
        event.merge(field[0], field.length > 1 ? field[1] : "", (a, b) -> a + "\n" + b);
      }
      // Keep-alive comments bring the loop here.
      assertTrue(System.nanoTime() - start < Eventually.DEADLINE.toNanos(), "no event came");
    }
    throw new AssertionError("the stream ended before the next event");
  }

  /** Adds the type of each metric, and the name and labels of each series. */
  void metrics() {
    metrics("");
  }

  /** As above, for the metrics whose names begin with a prefix. */
  void metrics(String prefix) {
    for (String line : get("/metrics").is(200).text().lines().toList()) {
      if (line.startsWith("# TYPE " + prefix)) {
        seen.add("metric " + line.substring("# TYPE ".length()));
      } else if (!line.startsWith("#") && line.startsWith(prefix)) {
        String series = "series " + line.replaceAll("[{ ].*", "");
        seen.add(series);
        LABEL
            .matcher(line)
            .results()
            .map(label -> CHOSEN.contains(label.group(1)) ? label.group(1) : label.group())
            .forEach(label -> seen.add(series + " " + label));
      }
    }
  }

  /** Fails unless every line of the release's file was seen. */
  void assertCover(String file) throws IOException {
    seen.assertCover(file);
  }
}
