package io.parley.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.parley.client.internal.http.Versions;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fake node for client tests. It applies a keyed append once and fails in every way a client can
 * notice. A seed determines its behaviour.
 */
public final class UnreliableNode implements AutoCloseable {
  private static final String PROBLEM = "application/problem+json";

  /** The ways a request can fail, with or without taking effect. */
  enum Fault {
    NONE,
    LOST_BEFORE,
    LOST_AFTER,
    BUSY,
    UNCONFIRMED_BEFORE,
    UNCONFIRMED_AFTER,
    NOT_DEPLOYED,
    SOME_BUSY,
    FAILED_AFTER,
    LOST_BEHIND_ENVOY,
    LOST_BEHIND_PROXY,
    LOST_BEHIND_GATEWAY,
    /** Never chosen at random. */
    WIPED_AFTER
  }

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Random random;
  private final int faults;
  private final Map<String, Long> keys = new HashMap<>();

  /** The lines first received under each number of a lane. */
  private final Map<String, List<String>> requests = new ConcurrentHashMap<>();

  private final List<String> entries = new ArrayList<>();
  private final List<Integer> batches = new ArrayList<>();
  private final AtomicInteger asked = new AtomicInteger();
  private volatile CountDownLatch frozen = new CountDownLatch(0);
  private volatile boolean stalling;
  private volatile long nanosPerLine;
  private final List<String> levels = new CopyOnWriteArrayList<>();
  private final Queue<Request> received = new ConcurrentLinkedQueue<>();
  private final AtomicInteger incarnation = new AtomicInteger(1);
  private volatile String id;
  private volatile String members = "";
  private volatile boolean reachesLevels = true;
  private volatile boolean keepsConnections = true;
  private volatile boolean closed;
  private volatile int refusal;
  private volatile boolean throttling;
  private volatile @Nullable String events;
  private Fault next = Fault.NONE;
  private volatile String forbidden = "";
  private final List<JsonObject> stored = new CopyOnWriteArrayList<>();
  private final Queue<String> pages = new ConcurrentLinkedQueue<>();

  /** The versions of other origins that it has, the latest first; null if it ignores cursors. */
  private volatile @Nullable String replicated;

  private volatile boolean hidesVersions;
  private volatile boolean writesAreLost;
  private volatile Runnable beforeLoss = () -> {};

  /**
   * @param faults the percentage of requests that fail
   */
  public UnreliableNode(long seed, int faults) throws IOException {
    this.random = new Random(seed);
    this.faults = faults;
    this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    id = "n" + server.getAddress().getPort();
    server.createContext("/", this::answer);
    server.setExecutor(threads);
    server.start();
  }

  public URI uri() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  UnreliableNode named(String node) {
    id = node;
    return this;
  }

  /** Refuses appends to this stream, and watches of this counter. */
  void forbid(String name) {
    forbidden = name;
  }

  /** Queues responses of the feed. Without one, the node is behind. */
  void feed(String... responses) {
    pages.addAll(List.of(responses));
  }

  /** A field of each stored write; empty where it is missing. */
  List<String> stored(String field) {
    return stored.stream().map(write -> write.find(field).orElse("")).toList();
  }

  void join(List<UnreliableNode> nodes, boolean advertised) {
    members =
        nodes.stream()
            .map(
                node ->
                    "{\"node\":\"%s\"%s}"
                        .formatted(
                            node.id, advertised ? ",\"address\":\"" + node.uri() + "\"" : ""))
            .collect(Collectors.joining(","));
  }

  /** From now on it sends and checks cursors, and has these versions besides its own. */
  void has(String versions) {
    replicated = versions;
  }

  /** Still checks cursors, but no longer sends any. */
  void hideVersions() {
    hidesVersions = true;
  }

  /** Says that no node has the writes that it lacks. */
  void knowsOfLoss() {
    writesAreLost = true;
  }

  /** Its versions, as in the header {@code Parley-Cursor}. Each of its entries is a version. */
  String versions() {
    int own = entries().size();
    return ((own == 0 ? "" : origin() + "=" + own) + " " + replicated).strip();
  }

  private boolean isBehind(HttpExchange exchange) {
    return replicated != null
        && !versionsIn(List.of(versions()))
            .covers(
                versionsIn(exchange.getRequestHeaders().getOrDefault("Parley-Cursor", List.of())));
  }

  private static Versions versionsIn(List<String> header) {
    return Versions.of(HttpHeaders.of(Map.of("Parley-Cursor", header), (_, _) -> true));
  }

  /** Loses its keys. The entries stay, as they would at its peers. */
  synchronized void wipe() {
    keys.clear();
    incarnation.incrementAndGet();
  }

  /** Runs this after a write has taken effect, and before its connection breaks. */
  void beforeLoss(Runnable action) {
    beforeLoss = action;
  }

  synchronized void failNext(Fault fault) {
    next = fault;
  }

  /** Responds to every request with this status. */
  void refuse(int status) {
    refusal = status;
  }

  /** Refuses the password, and after each such response throttles the next login. */
  void throttleLogins() {
    throttling = true;
    refusal = 401;
  }

  void reachLevels(boolean reached) {
    reachesLevels = reached;
  }

  /** The level and the preference of each request that had a level. */
  public List<String> levels() {
    return List.copyOf(levels);
  }

  /** Sets the whole body of each watch stream. */
  void stream(String body) {
    events = body;
  }

  /** The event of a consistent page with these items. */
  static String page(String... items) {
    return "event: page\ndata: {\"items\":[%s],\"consistent\":true,\"cutOff\":false}\n\n"
        .formatted(String.join(",", items));
  }

  void closeEachConnection() {
    keepsConnections = false;
  }

  boolean isClosed() {
    return closed;
  }

  /** Stops answering. The node handles waiting requests when it thaws. */
  void freeze() {
    frozen = new CountDownLatch(1);
  }

  /** Freezes the node, but still sends the start of the answer to a read. */
  void stall() {
    stalling = true;
    freeze();
  }

  /** Handles requests one at a time from now on, taking {@code nanos} per line. */
  void takeTime(long nanos) {
    nanosPerLine = nanos;
  }

  /** How many requests have arrived. */
  int asked() {
    return asked.get();
  }

  record Request(URI uri, Headers headers) {}

  List<Request> received() {
    return List.copyOf(received);
  }

  void thaw() {
    frozen.countDown();
  }

  /** Returns the appended entries, including duplicates. */
  synchronized List<String> entries() {
    return List.copyOf(entries);
  }

  /** The entries of a cluster of these nodes, in which copies with one id count once. Sorted. */
  static List<String> merged(UnreliableNode... nodes) {
    Set<String> ids = new HashSet<>();
    return Stream.of(nodes)
        .flatMap(node -> node.stored.stream())
        .filter(write -> !write.has("id") || ids.add(write.text("id")))
        .map(UnreliableNode::entry)
        .sorted()
        .toList();
  }

  private static String entry(JsonObject write) {
    return write.has("mediaType") ? new String(write.payload(), UTF_8) : write.text("name");
  }

  /** The lines of each request. */
  synchronized List<Integer> batches() {
    return List.copyOf(batches);
  }

  @Override
  public void close() {
    closed = true;
    thaw();
    server.stop(0);
    threads.shutdownNow();
  }

  private synchronized Fault fault() {
    Fault ordered = next;
    next = Fault.NONE;
    if (ordered != Fault.NONE) {
      return ordered;
    }
    Fault[] all = Fault.values();
    return random.nextInt(100) < faults ? all[1 + random.nextInt(all.length - 2)] : Fault.NONE;
  }

  void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    asked.incrementAndGet();
    received.add(new Request(exchange.getRequestURI(), exchange.getRequestHeaders()));
    if (stalling && exchange.getRequestMethod().equals("GET")) {
      exchange.sendResponseHeaders(200, 1000);
      exchange.getResponseBody().write(' ');
      exchange.getResponseBody().flush();
    }
    try {
      frozen.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return;
    }
    if (refusal != 0) {
      send(
          exchange,
          throttling && asked.get() % 2 == 1 ? 429 : refusal,
          PROBLEM,
          problem("refused"));
      return;
    }
    if (!keepsConnections) {
      exchange.getResponseHeaders().set("Connection", "close");
    }
    exchange.getResponseHeaders().set("Parley-Served-By", origin());
    String target = exchange.getRequestHeaders().getFirst("Parley-Target");
    if (target != null && !target.equals(id) && !target.equals(origin())) {
      exchange.getResponseHeaders().set("Connection", "close");
      send(exchange, 421, PROBLEM, problem("wrong-node"));
      return;
    }
    if (isBehind(exchange)) {
      String detail = writesAreLost ? "no node has 1 of these writes any more" : "this node lacks";
      send(exchange, 503, PROBLEM, problem("behind", "Parley-Cursor: " + detail));
      return;
    }
    if (exchange.getRequestURI().getPath().endsWith("/feed")) {
      String page = pages.poll();
      if (page == null) {
        send(exchange, 503, PROBLEM, problem("behind", "after: not here yet"));
      } else {
        send(exchange, 200, "application/json", page);
      }
      return;
    }
    if (exchange.getRequestURI().getPath().endsWith("/watch")) {
      if (List.of(exchange.getRequestURI().getQuery().split("&"))
          .contains("counter=" + forbidden)) {
        send(exchange, 403, PROBLEM, problem("forbidden"));
        return;
      }
      String item = "{\"counter\":\"entries\",\"value\":\"%d\"}";
      send(
          exchange,
          200,
          "text/event-stream",
          events != null ? events : page(item.formatted(entries().size())));
      return;
    }
    if (List.of("PUT", "DELETE").contains(exchange.getRequestMethod()) && fault() != Fault.NONE) {
      beforeLoss.run();
      exchange.close();
      return;
    }
    if (!exchange.getRequestURI().getPath().endsWith("/batch")) {
      send(exchange, success(exchange), "application/json", status());
      return;
    }
    batch(exchange, body);
  }

  private String origin() {
    return "%s~%016x".formatted(id, incarnation.get());
  }

  /** Also serves as a counter and as a submitted state. */
  private String status() {
    return "{\"ready\":true,\"root\":\"r\",\"value\":\"7\",\"node\":\"%s\",\"origin\":\"%s\",\"nodes\":[%s]}"
        .formatted(id, origin(), members);
  }

  private int success(HttpExchange exchange) {
    Headers request = exchange.getRequestHeaders();
    if (!request.containsKey("Parley-Nodes")) {
      return 200;
    }
    levels.add(request.getFirst("Parley-Nodes") + " " + request.getFirst("Prefer"));
    exchange.getResponseHeaders().set("Parley-Nodes", id + ", n9");
    return reachesLevels ? 200 : 202;
  }

  private void batch(HttpExchange exchange, String body) throws IOException {
    List<String> lines = body.lines().toList();
    if (lines.stream().anyMatch(line -> line.contains("poison"))) {
      send(exchange, 400, PROBLEM, problem("invalid-request"));
      return;
    }
    String key = exchange.getRequestHeaders().getFirst("Parley-Lane");
    if (key != null && !lines.equals(requests.computeIfAbsent(key, first -> lines))) {
      send(exchange, 409, PROBLEM, problem("merge-conflict"));
      return;
    }
    switch (fault()) {
      case NONE -> send(exchange, success(exchange), "application/json", done(lines, key, false));
      case SOME_BUSY -> send(exchange, 200, "application/json", done(lines, key, true));
      case LOST_BEFORE -> exchange.close();
      case LOST_AFTER -> {
        done(lines, key, false);
        beforeLoss.run();
        exchange.close();
      }
      case BUSY -> send(exchange, 503, PROBLEM, problem("replication"));
      case UNCONFIRMED_BEFORE -> send(exchange, 500, PROBLEM, problem("unconfirmed"));
      case UNCONFIRMED_AFTER -> {
        done(lines, key, false);
        send(exchange, 500, PROBLEM, problem("unconfirmed"));
      }
      case FAILED_AFTER -> {
        done(lines, key, false);
        send(exchange, 500, PROBLEM, problem("internal"));
      }
      case LOST_BEHIND_ENVOY -> {
        done(lines, key, false);
        exchange.getResponseHeaders().set("Server", "envoy");
        send(exchange, 503, "text/plain", "upstream connect error or disconnect");
      }
      case LOST_BEHIND_PROXY -> {
        done(lines, key, false);
        send(exchange, 503, "text/html", "<h1>Service Unavailable</h1>");
      }
      case LOST_BEHIND_GATEWAY -> {
        done(lines, key, false);
        send(exchange, 503, PROBLEM, "{\"title\":\"Service Unavailable\"}");
      }
      case WIPED_AFTER -> {
        done(lines, key, false);
        wipe();
        exchange.close();
      }
      case NOT_DEPLOYED -> send(exchange, 404, "text/html", "<h1>Not Found</h1>");
    }
  }

  /** Lines in a lane succeed or fail together. */
  private synchronized String done(List<String> lines, @Nullable String lane, boolean someBusy) {
    LockSupport.parkNanos(lines.size() * nanosPerLine);
    batches.add(lines.size());
    List<String> items = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      JsonObject write = Json.members(lines.get(i));
      int group = (int) write.findNumber("lines").orElse(0);
      if (someBusy && lane == null && random.nextBoolean()) {
        items.add("{\"status\":503,\"body\":" + problem("replication") + "}");
      } else if (group > 0) {
        String members =
            IntStream.rangeClosed(i + 1, i + group)
                .mapToObj(at -> item(Json.members(lines.get(at)), lane, at))
                .collect(Collectors.joining(","));
        items.add("{\"status\":200,\"body\":{\"items\":[" + members + "]}}");
      } else {
        items.add(item(write, lane, i));
      }
      i += group;
    }
    return "{\"items\":[" + String.join(",", items) + "]}";
  }

  private String item(JsonObject write, @Nullable String lane, int position) {
    if (write.find("stream").equals(Optional.of(forbidden))) {
      return "{\"status\":403,\"body\":" + problem("forbidden") + "}";
    }
    int before = entries.size();
    long sequence =
        keys.computeIfAbsent(
            write.has("id")
                ? "id " + write.text("id")
                : lane != null
                    ? lane + " " + position
                    : write.has("key") ? write.text("key") : "none " + entries.size(),
            key -> {
              stored.add(write);
              entries.add(entry(write));
              return entries.size() - 1L;
            });
    return """
    {"status":201,"body":{"origin":"n1~0000000000000001","sequence":%d,"duplicate":%b,\
    "timestamp":"2026-01-01T00:00:00.000000Z","name":"x","stamp":"s","value":"7"}}\
    """
        .formatted(sequence, sequence < before);
  }

  private static String problem(String type) {
    return problem(type, "why");
  }

  private static String problem(String type, String detail) {
    return "{\"type\":\"urn:parley:problem:%s\",\"title\":\"t\",\"detail\":%s}"
        .formatted(type, Json.quoted(detail));
  }

  private void send(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    byte[] bytes = body.getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type);
    if (replicated != null && !hidesVersions) {
      exchange.getResponseHeaders().set("Parley-Cursor", versions());
    }
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }
}
