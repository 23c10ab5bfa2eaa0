package io.parley.it.support;

import io.parley.it.openapi.ResponseCheck;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes REST calls to one node. An unexpected status causes an {@link AssertionError} that shows
 * the response. A missing response causes an {@link UncheckedIOException}. Thread-safe.
 */
public final class NodeClient {
  public static final String JSON = "application/json";
  static final String LINES = "application/x-ndjson";

  /** The largest page, so that a walk over everything takes few calls. */
  private static final int PAGE = 1000;

  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Eventually.DEADLINE)
          .build();

  private final String base;
  private final String health;

  public NodeClient(int port, int managementPort) {
    this.base = "http://127.0.0.1:" + port + "/parley/api/v1";
    this.health = "http://127.0.0.1:" + managementPort + "/health/";
  }

  /** A raw response. */
  public record Answer(int status, HttpHeaders headers, String body) {
    public JsonObject json() {
      return JsonText.object(body);
    }

    public Answer expect(int wanted) {
      if (status != wanted) {
        throw new AssertionError("status: got " + status + " " + body + ", want " + wanted);
      }
      return this;
    }
  }

  /** Any call. */
  public Answer call(String method, String path, String mediaType, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(path.startsWith("http") ? path : base + path))
            .timeout(Eventually.DEADLINE)
            .method(
                method,
                body == null
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofString(body));
    if (!path.startsWith("http")) {
      request.header(Admin.HEADER, Admin.authorization());
    }
    if (mediaType != null) {
      request.header("Content-Type", mediaType);
    }
    if (headers.length > 0) {
      request.headers(headers);
    }
    HttpResponse<String> response = send(request.build(), HttpResponse.BodyHandlers.ofString());
    return new Answer(response.statusCode(), response.headers(), response.body());
  }

  private static <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body) {
    try {
      HttpResponse<T> response = HTTP.send(request, body);
      ResponseCheck.observe(response);
      return response;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UncheckedIOException(new IOException("interrupted", e));
    }
  }

  private Answer get(String path) {
    return call("GET", path, null, null);
  }

  // Log

  /** Appends one JSON payload: {@code {origin, sequence, timestamp}}. */
  public JsonObject append(String json) {
    return call("POST", "/log/entries", JSON, json).expect(201).json();
  }

  /** Appends one JSON payload under an idempotency key. */
  public JsonObject append(String json, String key) {
    return call("POST", "/log/entries", JSON, json, "Idempotency-Key", key).expect(201).json();
  }

  /** Appends each line: {@code {origin, first, last, count}}. */
  public JsonObject appendLines(List<String> lines) {
    String body = String.join("\n", lines) + "\n";
    return call("POST", "/log/entries", LINES, body).expect(201).json();
  }

  /** A payload as it was written; empty if this node does not have it. */
  public Optional<String> payload(String origin, long sequence) {
    Answer answer = get("/log/entries/" + encoded(origin) + "/" + sequence);
    return answer.status() == 404 ? Optional.empty() : Optional.of(answer.expect(200).body());
  }

  /** The whole log, in its order. */
  public List<LogEntry> entries() {
    return all("/log/entries?limit=" + PAGE).map(LogEntry::of).toList();
  }

  /** Corrections have sequences too. Released nodes refuse this request. */
  List<LogEntry> entriesAndCorrections() {
    return all("/log/entries?corrections=true&limit=" + PAGE).map(LogEntry::of).toList();
  }

  /** One origin's stream. */
  List<LogEntry> entries(String origin) {
    return all("/log/entries?limit=" + PAGE + "&origin=" + encoded(origin))
        .map(LogEntry::of)
        .toList();
  }

  private Stream<JsonObject> all(String path) {
    List<JsonObject> items = new ArrayList<>();
    String after = "";
    while (after != null) {
      JsonObject page = get(path + (after.isEmpty() ? "" : "&after=" + after)).expect(200).json();
      items.addAll(page.getJsonArray("items").getValuesAs(JsonObject.class));
      after = page.containsKey("next") ? encoded(page.getString("next")) : null;
    }
    return items.stream();
  }

  /** One page of the feed. */
  public JsonObject feed(String after, int limit) {
    String cursor = after == null ? "" : "&after=" + encoded(after);
    return get("/log/feed?corrections=false&limit=" + limit + cursor).expect(200).json();
  }

  /**
   * Opens the feed as server-sent events.
   *
   * @param lastEventId null: from the beginning
   */
  public EventStream events(String lastEventId) {
    return stream("/log/events?corrections=false", lastEventId);
  }

  /** Opens any stream of server-sent events. */
  public EventStream stream(String path) {
    return stream(path, null);
  }

  private EventStream stream(String path, String lastEventId) {
    return new EventStream(lines(path, lastEventId));
  }

  /** The lines of a stream of server-sent events. */
  public Stream<String> lines(String path, String lastEventId) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(base + path))
            .header(Admin.HEADER, Admin.authorization())
            .header("Accept", "text/event-stream");
    if (lastEventId != null) {
      request.header("Last-Event-ID", lastEventId);
    }
    HttpResponse<Stream<String>> response =
        send(request.build(), HttpResponse.BodyHandlers.ofLines());
    if (response.statusCode() != 200) {
      throw new AssertionError("status: got " + response.statusCode() + ", want 200");
    }
    return response.body();
  }

  // Counters and registers

  /** Adds to a counter and returns the updated counter. */
  public JsonObject increment(String counter, long by) {
    String path = "/counters/" + encoded(counter) + "/increments";
    return call("POST", path, JSON, "{\"by\":" + by + "}").expect(200).json();
  }

  /** A counter's value as this node knows it; 0 if it does not know it. */
  public long counter(String name) {
    Answer answer = get("/counters/" + encoded(name));
    return answer.status() == 404
        ? 0
        : Long.parseLong(answer.expect(200).json().getString("value"));
  }

  /** Writes a register. */
  public JsonObject put(String register, String value) {
    String path = "/registers/" + encoded(register);
    return call("PUT", path, "text/plain", value).expect(200).json();
  }

  /** A register's value; empty if this node does not have it. */
  public Optional<String> register(String name) {
    Answer answer = get("/registers/" + encoded(name));
    return answer.status() == 404 ? Optional.empty() : Optional.of(answer.expect(200).body());
  }

  // Replica, peers, health

  /** {@code {node, origin, stateDigest, origins}}. */
  public JsonObject replica() {
    return get("/replica").expect(200).json();
  }

  /** Returns the current origin: node and incarnation. */
  public String origin() {
    return replica().getString("origin");
  }

  public String digest() {
    return replica().getString("stateDigest");
  }

  /** Reads the whole store again: {@code {entries, mismatches}}. */
  public JsonObject verify() {
    return call("POST", "/replica/verification", null, null).expect(200).json();
  }

  /** How this node sees another one. */
  public JsonObject peer(String node) {
    return get("/peers/" + encoded(node)).expect(200).json();
  }

  /** Returns why the node is not ready, or an empty string if it is. */
  public String problems() {
    JsonObject status = get("/status").expect(200).json();
    return status.getBoolean("ready") ? "" : status.getJsonArray("problems").toString();
  }

  /** The server's readiness: 200 or 503. */
  public Answer health() {
    return health("ready");
  }

  /** Returns one of the server's health checks: live, ready or started. */
  public Answer health(String kind) {
    return get(health + kind);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Returns how many incoming messages the node dropped for this reason. */
  public double dropped(String reason) {
    return sum("parley_messages_dropped", reason);
  }

  /** How many messages the protocol has refused, for any reason. */
  public double refused() {
    return sum("parley_gossip_refused", "reason=");
  }

  private double sum(String metric, String label) {
    return call("GET", "/metrics", null, null)
        .expect(200)
        .body()
        .lines()
        .filter(line -> line.startsWith(metric) && line.contains(label))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }
}
