package io.parley.client.testing;

import static io.parley.client.testing.ProcessorsContract.BLOBS;
import static io.parley.client.testing.ProcessorsContract.TOTALS;
import static io.parley.client.testing.ProcessorsContract.WAIT;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.parley.api.local.Call;
import io.parley.api.local.Reply;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.client.Codec;
import io.parley.client.CursorStore;
import io.parley.client.LogConsumer;
import io.parley.client.Parley;
import io.parley.client.Processor;
import io.parley.client.ProcessorBuilder;
import io.parley.client.Restore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A processor behind a proxy that records its requests and disturbs the responses. */
@Timeout(120)
class ProcessorNetworkTest {
  private static final String UPLOAD = "POST groups/g/partitions/0/states";
  private static final String CHECKPOINT = "POST groups/g/partitions/0/checkpoints";

  private final MemoryNodes nodes = new MemoryNodes(List.of("n1", "n2"));
  private final HttpClient memory = nodes.http();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Call> requests = new CopyOnWriteArrayList<>();
  private final RecordingListener listener = new RecordingListener();
  private final AtomicInteger calls = new AtomicInteger();
  private volatile BiFunction<Call, Reply, Reply> fault = (call, reply) -> reply;
  private volatile HttpClient behindFirst = memory;
  private HttpServer first;
  private HttpServer second;
  private Parley client;

  @BeforeEach
  void start() throws IOException {
    first = proxy("n1");
    second = proxy("n2");
    client = Parley.at(address(first), address(second)).login("test", "test").connect();
  }

  @AfterEach
  void stop() {
    client.close();
    first.stop(0);
    second.stop(0);
    threads.shutdownNow();
  }

  private Parley connect(Duration timeout) {
    return Parley.at(address(first), address(second))
        .login("test", "test")
        .timeout(timeout)
        .connect();
  }

  private static URI address(HttpServer server) {
    return URI.create("http://localhost:" + server.getAddress().getPort());
  }

  private HttpServer proxy(String node) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> forward(node, exchange));
    server.setExecutor(threads);
    server.start();
    return server;
  }

  private void forward(String node, HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      HttpRequest.Builder builder =
          HttpRequest.newBuilder(MemoryNodes.address(node).resolve(exchange.getRequestURI()))
              .method(exchange.getRequestMethod(), BodyPublishers.ofByteArray(body));
      exchange
          .getRequestHeaders()
          .getOrDefault("Parley-Target", List.of())
          .forEach(target -> builder.header("Parley-Target", target));
      HttpRequest request = builder.build();
      Call call = new Call(request, body);
      requests.add(call);
      HttpResponse<byte[]> response =
          (node.equals("n1") ? behindFirst : memory)
              .sendAsync(request, BodyHandlers.ofByteArray())
              .join();
      Reply reply =
          fault.apply(
              call,
              new Reply(
                  response.statusCode(),
                  response.headers().map(),
                  response.body(),
                  null,
                  null,
                  List.of()));
      reply.fields().forEach(exchange.getResponseHeaders()::put);
      exchange.sendResponseHeaders(
          reply.statusCode(), reply.body().length == 0 ? -1 : reply.body().length);
      if (reply.body().length > 0) {
        exchange.getResponseBody().write(reply.body());
      }
    }
  }

  private void once(String route, BiFunction<Call, Reply, Reply> change) {
    AtomicBoolean done = new AtomicBoolean();
    fault =
        (call, reply) ->
            call.matches(route) && !done.getAndSet(true) ? change.apply(call, reply) : reply;
  }

  private static Reply problem(ProblemKind kind, Call call) {
    return Reply.of(Problems.of(new RequestException(kind, "injected")), call);
  }

  private List<Integer> sizes(String route) {
    return requests.stream()
        .filter(call -> call.matches(route))
        .map(call -> call.body().length)
        .toList();
  }

  private ProcessorBuilder builder() {
    return client
        .processor("g")
        .streams("usage")
        .partitions(1)
        .checkpointInterval(Duration.ofDays(1))
        .listener(listener);
  }

  private Processor counting() {
    return builder()
        .states(TOTALS)
        .start(
            (entry, partition) -> {
              ProcessorsContract.count(entry, partition);
              calls.incrementAndGet();
            });
  }

  private void handle(Processor processor, String... keys) {
    ProcessorsContract.append(client.stream("usage"), keys);
    processor.awaitCaughtUp(WAIT);
  }

  @Test
  void onlyChangedChunksAreUploadedUnlessTheNodeMissesTheRest() {
    Processor processor =
        builder()
            .states(BLOBS)
            .start(
                (entry, partition) -> {
                  String key = entry.key().orElseThrow();
                  partition.state(BLOBS).put(key, new byte[key.equals("a") ? 10 << 16 : 1]);
                });
    handle(processor, "a");
    handle(processor, "b");
    once(UPLOAD, (call, reply) -> problem(ProblemKind.STATE_MISSING, call));
    handle(processor, "c");
    assertEquals(List.of((10 << 16) + 9, 13, 17, (10 << 16) + 17), sizes(UPLOAD));
    assertEquals(Set.of("a", "b", "c"), client.group("g").read(BLOBS).keySet());
  }

  @Test
  void aDownloadThatDoesNotMatchItsRootIsRepeated() {
    try (Processor processor = counting()) {
      handle(processor, "a");
    }
    String download = "GET groups/g/partitions/0/states/totals";
    once(
        download,
        (call, reply) -> {
          reply.body()[reply.body().length - 1] = '7';
          return reply;
        });
    handle(counting(), "a");
    assertEquals(2, sizes(download).size());
    assertEquals(Map.of("a", 2L), client.group("g").read(TOTALS));
  }

  @Test
  void aCheckpointWhoseResponseIsLostCountsOnce() {
    Processor processor = counting();
    once(CHECKPOINT, (call, reply) -> Reply.of("text/plain", new byte[0]).withStatus(502));
    handle(processor, "a");
    handle(processor, "a");
    assertEquals(Map.of("a", 2L), client.group("g").read(TOTALS));
    assertEquals(2, calls.get());
  }

  @Test
  void itsOwnCheckpointsAndAFailoverCauseNoRestore() {
    Processor processor = counting();
    for (int i = 0; i < 5; i++) {
      handle(processor, "a");
    }
    first.stop(0);
    handle(processor, "a");
    assertEquals(Map.of("a", 6L), client.group("g").read(TOTALS));
    assertEquals(List.of(Restore.Result.NONE), listener.results());
  }

  @Test
  void itGoesOnWithoutEntriesThatOnlyADeadNodeHas() {
    Processor processor = counting();
    handle(processor, "a");
    nodes.split(List.of(Set.of("n1")));
    ProcessorsContract.append(client.stream("usage"), "b");
    eventually("it is handled", () -> assertEquals(2, calls.get()));
    first.stop(0);
    handle(processor, "c");
    assertEquals(Map.of("a", 1L, "c", 1L), client.group("g").read(TOTALS));
    nodes.split(List.of());
    processor.awaitCaughtUp(WAIT);
    assertEquals(Map.of("a", 1L, "b", 1L, "c", 1L), client.group("g").read(TOTALS));
  }

  @Test
  void aNodeThatReturnsEmptyDoesNotMeanThatTheGroupIsDeleted() {
    Processor processor = counting();
    handle(processor, "a");
    behindFirst = new MemoryNodes(List.of("n1")).http();
    processor.awaitCaughtUp(WAIT);
    assertEquals(Set.of(0), processor.partitions());
    assertEquals(List.of(), listener.failures);
  }

  @Test
  void anUnavailableStateIsWaitedFor() {
    once(
        "GET groups/g/partitions/0/restore",
        (call, reply) ->
            Reply.json(
                Codec.text()
                    .encode(
                        Codec.text().decode(reply.body()).replace("\"none\"", "\"unavailable\""))));
    handle(counting(), "a");
    assertEquals(List.of(Restore.Result.UNAVAILABLE, Restore.Result.NONE), listener.results());
    assertEquals(List.of(), listener.failures);
  }

  private static boolean isAt(String node, Call call) {
    return call.request().uri().getHost().equals(MemoryNodes.address(node).getHost());
  }

  @Test
  void aProcessorLeavesANodeThatCannotReadTheArchiveAndWritesStay() {
    fault =
        (call, reply) ->
            call.matches("POST groups/g/members/*/poll") && isAt("n1", call)
                ? problem(ProblemKind.ARCHIVE_UNAVAILABLE, call)
                : reply;
    Processor processor = counting();
    handle(processor, "a");
    handle(processor, "a");
    assertEquals(Map.of("a", 2L), client.group("g").read(TOTALS));
    assertTrue(requests.stream().noneMatch(call -> call.matches("POST batch") && isAt("n2", call)));
  }

  @Test
  void aConsumerOutlastsAnOutageOfTheArchive() {
    ProcessorsContract.append(client.stream("usage"), "a");
    fault =
        (call, reply) ->
            call.matches("GET log/feed") && calls.incrementAndGet() < 20
                ? problem(ProblemKind.ARCHIVE_UNAVAILABLE, call)
                : reply;
    CompletableFuture<Integer> handled = new CompletableFuture<>();
    try (Parley brief = connect(Duration.ofMillis(400));
        LogConsumer consumer =
            brief
                .log()
                .consumer(CursorStore.inMemory(), entries -> handled.complete(entries.size()))) {
      threads.execute(consumer);
      assertEquals(1, handled.join());
    }
  }

  @Test
  void aReadThatWaitsForTheArchiveDoesNotMoveWrites() {
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    // Once the read has moved on, a node that was marked as down could not recover.
    fault =
        (call, reply) -> {
          if (isAt("n1", call)
              && (call.matches("GET log/feed")
                  || (call.matches("GET status") && sizes("GET log/feed").size() > 1))) {
            over.join();
          }
          return reply;
        };
    try (Parley brief = connect(Duration.ofSeconds(6))) {
      ProcessorsContract.append(brief.stream("usage"), "a");
      assertEquals(1, brief.log().read("", 1).entries().size());
      ProcessorsContract.append(brief.stream("usage"), "b");
      assertTrue(
          requests.stream().noneMatch(call -> call.matches("POST batch") && isAt("n2", call)));
    } finally {
      over.complete(true);
    }
  }
}
