package io.parley.client;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import io.parley.client.testing.LoopbackCluster;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four reads hang in each test, so that further ones gather. */
class SharedReadsTest {
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final List<String> paths = new CopyOnWriteArrayList<>();
  private final List<String> cursors = new CopyOnWriteArrayList<>();
  private LoopbackCluster cluster;
  private Parley parley;
  private volatile HttpHandler shared;

  @BeforeEach
  void start() throws IOException {
    cluster = new LoopbackCluster(task -> new Thread(task).start());
    shared = cluster::serve;
    cluster.otherwise(
        exchange -> {
          String path = exchange.getRequestURI().getPath().replaceFirst(".*/v1/", "");
          if (path.equals("counters/hanging")) {
            released.join();
          }
          paths.add(path);
          exchange.getResponseHeaders().set("Parley-Cursor", "n1~0000000000000001=1");
          if (path.equals("reads")) {
            cursors.add(String.valueOf(exchange.getRequestHeaders().getFirst("Parley-Cursor")));
            shared.handle(exchange);
          } else {
            cluster.serve(exchange);
          }
        });
    parley =
        Parley.at(URI.create(cluster.url("n1")))
            .login("a", "b")
            .timeout(Eventually.DEADLINE)
            .connect();
    parley.counter("visits").add(7);
    IntStream.range(0, 4).mapToObj(i -> parley.counter("hanging").valueAsync()).forEach(read -> {});
  }

  @AfterEach
  void stop() {
    released.complete(true);
    parley.close();
    cluster.close();
  }

  private List<BigInteger> readManyTimes(String counter) {
    List<CompletableFuture<BigInteger>> reads =
        IntStream.range(0, 200).mapToObj(i -> parley.counter(counter).valueAsync()).toList();
    return reads.stream().map(CompletableFuture::join).distinct().toList();
  }

  @Test
  void concurrentReadsShareRequestsThatHaveTheSessionsCursor() {
    paths.clear();
    assertEquals(List.of(BigInteger.valueOf(7)), readManyTimes("visits"));
    assertTrue(paths.size() < 100, paths.size() + " requests");
    assertTrue(cursors.stream().allMatch(cursor -> cursor.endsWith("=1")), cursors::toString);
  }

  @Test
  void readsAfterACursorShareRequestsUnlessItIsAheadOfTheSession() {
    Parley ahead = parley.after("n9~1~1~1");
    paths.clear();
    List<CompletableFuture<BigInteger>> reads =
        IntStream.range(0, 200)
            .mapToObj(i -> (i % 50 == 0 ? ahead : parley.after(parley.cursor())).counter("visits"))
            .map(Counter::valueAsync)
            .toList();
    reads.forEach(read -> assertEquals(BigInteger.valueOf(7), read.join()));
    assertTrue(paths.size() < 100, paths.size() + " requests");
    assertTrue(Collections.frequency(paths, "counters/visits") >= 4, paths::toString);
    assertEquals(Set.of("n1~0000000000000001=1"), Set.copyOf(cursors));
  }

  @Test
  void aHastyReadLeavesASlowRequestAndTheOthersStay() {
    CompletableFuture<Boolean> answered = new CompletableFuture<>();
    shared =
        exchange -> {
          answered.join();
          cluster.serve(exchange);
        };
    Counter hasty = parley.withTimeout(Duration.ofMillis(50)).counter("hanging");
    paths.clear();
    // So many reads fill a request, which is then sent at once.
    List<CompletableFuture<BigInteger>> reads =
        IntStream.range(0, 64)
            .mapToObj(i -> (i == 0 ? hasty : parley.counter("visits")).valueAsync())
            .toList();
    assertInstanceOf(
        UnavailableException.class,
        assertThrows(CompletionException.class, reads.getFirst()::join).getCause());
    answered.complete(true);
    reads.stream().skip(1).forEach(read -> assertEquals(BigInteger.valueOf(7), read.join()));
    assertTrue(Collections.frequency(paths, "counters/visits") < 32, paths::toString);
  }

  @Test
  void eachTypeGivesWhatASingleReadGives() {
    byte[] json = " {\n\"a\": 1 } ".getBytes(StandardCharsets.UTF_8);
    Codec<byte[]> raw = Codec.of("application/json", bytes -> bytes, bytes -> bytes);
    parley.register("a \"b\"/ü", raw).expiringAfter(Duration.ofDays(1)).put(json);
    parley.register("large", Codec.bytes()).put(new byte[200_000]);
    parley.register("gone", raw).delete();
    parley.maximum("peak").raise(-3);
    Stored<byte[]> alone = parley.register("a \"b\"/ü", raw).get().orElseThrow();

    eventually(
        "all in one request",
        () -> {
          paths.clear();
          var register = parley.register("a \"b\"/ü", raw).getAsync();
          var large = parley.register("large", Codec.bytes()).getAsync();
          var gone = parley.register("gone", raw).getAsync();
          var peak = parley.maximum("peak").valueAsync();
          var noPeak = parley.maximum("unknown").valueAsync();
          var unknown = parley.counter("unknown").valueAsync();

          Stored<byte[]> stored = register.join().orElseThrow();
          assertArrayEquals(json, stored.value());
          assertEquals(
              List.of(alone.stamp(), alone.timestamp(), alone.expires()),
              List.of(stored.stamp(), stored.timestamp(), stored.expires()));
          assertEquals(200_000, large.join().orElseThrow().value().length);
          assertEquals(Optional.empty(), gone.join());
          assertEquals(OptionalLong.of(-3), peak.join());
          assertEquals(OptionalLong.empty(), noPeak.join());
          assertEquals(BigInteger.ZERO, unknown.join());
          assertEquals(List.of("reads", "registers/large"), paths);
        });
  }

  @Test
  void anInvalidNameAFailingCodecAndABlockedCallbackAffectNoOtherRead() {
    parley.register("text", Codec.text()).put("no number");
    var blocked = parley.counter("visits").valueAsync().thenApplyAsync(value -> released.join());
    var invalid = parley.counter("a\nb").valueAsync();
    var unreadable = parley.register("text", Codec.longs()).getAsync();

    assertEquals(List.of(BigInteger.valueOf(7)), readManyTimes("visits"));
    assertInstanceOf(
        RefusedException.class, assertThrows(CompletionException.class, invalid::join).getCause());
    assertThrows(CompletionException.class, unreadable::join);
    assertFalse(blocked.isDone());
  }

  /** A refusal, a busy node, and a proxy's own page. */
  @ParameterizedTest
  @ValueSource(ints = {403, 404, 503, 200})
  void theReadsOfAFailedRequestAreRepeatedAlone(int status) {
    shared =
        status == 200
            ? LoopbackCluster.json(200, "{\"items\":[]}")
            : LoopbackCluster.problem(status, "other", "refused");

    assertEquals(List.of(BigInteger.valueOf(7)), readManyTimes("visits"));
    assertTrue(paths.contains("reads"));
  }
}
