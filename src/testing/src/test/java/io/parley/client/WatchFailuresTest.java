package io.parley.client;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.testing.InMemoryCluster;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No failure in an application's code hides a change from a live map or a watch. */
class WatchFailuresTest {
  private final InMemoryCluster cluster = InMemoryCluster.start(1);
  private final Parley parley = cluster.client();
  private final AtomicBoolean broken = new AtomicBoolean(true);

  @AfterEach
  void close() {
    cluster.close();
  }

  static Stream<Throwable> failures() {
    return Stream.of(
        new NoClassDefFoundError("Price"), new IOException("bad"), new IllegalStateException());
  }

  /** Throws a checked exception too, as code in other languages of the JVM can. */
  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void raise(Throwable failure) throws T {
    throw (T) failure;
  }

  /** Fails to read the text "new" while {@link #broken} is set. */
  private Codec<String> failing(Throwable failure) {
    return Codec.of(
        "text/plain",
        Codec.text()::encode,
        bytes -> {
          String text = new String(bytes, UTF_8);
          if (text.equals("new") && broken.get()) {
            raise(failure);
          }
          return text;
        });
  }

  private void put(String name, String value) {
    parley.register(name, Codec.text()).put(value);
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aLiveMapIsStaleUntilItsCodecHasReadTheValue(Throwable failure) throws InterruptedException {
    put("a", "old");
    RegisterMap<String> map = parley.registers("", failing(failure)).map();
    RegisterMap<String> other = parley.registers("", Codec.text()).map();
    assertTrue(map.awaitCurrent(Eventually.DEADLINE));
    put("a", "new");
    put("b", "later");
    eventually("it goes on", () -> assertEquals(Map.of("a", "old", "b", "later"), map));
    eventually("the other map", () -> assertEquals(Map.of("a", "new", "b", "later"), other));
    assertTrue(other.awaitCurrent(Eventually.DEADLINE));
    assertTrue(map.isStale());

    broken.set(false);
    // Another live map makes the client open a new stream.
    parley.counters("").map();
    assertTrue(map.awaitCurrent(Eventually.DEADLINE));
    assertEquals("new", map.get("a"));
  }

  @Test
  void anErrorOfOneListenerHidesNothingFromTheOthers() {
    List<String> told = new CopyOnWriteArrayList<>();
    Register<String> register = parley.register("a", Codec.text());
    register.watch(_ -> raise(new AssertionError("in a listener")));
    register.watch(now -> told.add(now.map(Stored::value).orElse("unset")));
    eventually("the first state", () -> assertEquals(List.of("unset"), told));
    put("a", "new");
    eventually("the change", () -> assertEquals(List.of("unset", "new"), told));
  }

  @Test
  void aWatchGetsAValueFromTheNextStreamIfItsCodecHasFailed() {
    put("a", "new");
    put("b", "later");
    List<String> told = new CopyOnWriteArrayList<>();
    parley
        .registers("", failing(new NoClassDefFoundError("Price")))
        .watch((name, _) -> told.add(name));
    eventually("the readable value", () -> assertEquals(List.of("b"), told));
    broken.set(false);
    parley.counter("c").watch(_ -> {});
    eventually("the other value", () -> assertEquals(List.of("b", "a"), told));
  }

  @Test
  void aStreamIsOpenedOnTheClientsOwnThreads() throws InterruptedException {
    Set<String> threads = ConcurrentHashMap.newKeySet();
    Connection connection =
        cluster
            .connection("n1")
            .token(
                () -> {
                  threads.add(Thread.currentThread().getName());
                  return "token";
                });
    try (Parley client = connection.connect()) {
      assertTrue(client.counters("").map().awaitCurrent(Eventually.DEADLINE));
      assertFalse(threads.isEmpty());
      assertTrue(threads.stream().noneMatch(name -> name.contains("ForkJoin")), threads::toString);
    }
  }

  @Test
  void aLiveMapLoadsAfterErrorsOfTheTokenSupplier() throws InterruptedException {
    put("a", "old");
    AtomicInteger calls = new AtomicInteger();
    Connection connection =
        cluster
            .connection("n1")
            .token(
                () -> {
                  if (calls.incrementAndGet() <= 2) {
                    throw new NoClassDefFoundError("Tokens");
                  }
                  return "token";
                });
    try (Parley client = connection.connect()) {
      RegisterMap<String> map = client.registers("", Codec.text()).map();
      assertTrue(map.awaitCurrent(Eventually.DEADLINE));
      assertFalse(map.isEmpty());
    }
  }
}
