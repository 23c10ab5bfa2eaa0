package io.parley.spring.internal.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.observation.ObservationRegistry;
import io.parley.client.Parley;
import io.parley.client.testing.InMemoryCluster;
import io.parley.spring.ParleyProperties;
import io.parley.spring.internal.bytes.Serialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.SimpleKey;

class ParleyCacheTest {
  private static final Duration TIME_TO_LIVE = Duration.ofMinutes(10);

  private final InMemoryCluster cluster = InMemoryCluster.start(2);
  private final Cache east =
      manager(cluster.client("n1"), Duration.ofMinutes(1)).getCache("prices");
  private final Cache west =
      manager(cluster.client("n2"), Duration.ofMinutes(1)).getCache("prices");

  record Query(String item, Set<Integer> sizes) {}

  static final class Page extends ArrayList<Integer> {
    final int number;

    Page(int number) {
      this.number = number;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Page page && page.number == number && super.equals(other);
    }

    @Override
    public int hashCode() {
      return number;
    }
  }

  static final class Opaque {
    Object content;

    Opaque(Object content) {
      this.content = content;
    }

    @Override
    public String toString() {
      return "the same";
    }
  }

  private static CacheManager manager(Parley parley, Duration timeout) {
    return new ParleyCacheManager(
        parley,
        "shop",
        new ParleyProperties.Caches(Map.of(), null, timeout),
        new Binder(
            new MapConfigurationPropertySource(
                Map.of("parley.cache.time-to-live.prices", TIME_TO_LIVE))),
        new Serialization(List.of(), null),
        ObservationRegistry.NOOP);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void valuesAndNullsAreSharedEvictedAndCleared() {
    east.put("tea", 3);
    east.put("none", null);
    assertEquals(3, west.get("tea", Integer.class));
    assertNull(west.get("none").get());
    assertEquals(3, ((Cache.ValueWrapper) west.retrieve("tea").join()).get());
    assertTrue(west.evictIfPresent("tea"));
    assertNull(east.get("tea"));
    assertNull(east.retrieve("tea").join());
    west.clear();
    assertNull(east.get("none"));
  }

  @Test
  void theTimeToLiveBoundsWhatASplitKeeps() {
    east.put("tea", 3);
    cluster.split();
    east.evict("tea");
    assertNotNull(west.get("tea"));
    cluster.advance(TIME_TO_LIVE);
    assertNull(west.get("tea"));
    String refusal =
        assertThrows(
                IllegalStateException.class,
                () -> manager(cluster.client(), TIME_TO_LIVE).getCache("other"))
            .getMessage();
    assertTrue(refusal.contains("parley.cache.time-to-live.other"), refusal);
  }

  @Test
  void differentKeysNeverMeet() {
    List<Object> keys =
        List.of(
            1,
            1L,
            "1",
            '1',
            1.0,
            "",
            "null",
            "a\nb",
            "x".repeat(5000),
            "\ud800",
            "?",
            SimpleKey.EMPTY,
            new SimpleKey("a, b"),
            new SimpleKey("a", "b"),
            new SimpleKey("a", null),
            List.of(1),
            Set.of(1),
            new int[] {1},
            Optional.of(1),
            Map.of(1, 2),
            Map.of(2, 1),
            new Page(1),
            new Page(2),
            StandardCharsets.UTF_8,
            new Opaque(1),
            new Opaque(2),
            LocalDate.of(2030, 1, 1),
            LocalDate.of(2030, 1, 2),
            TimeUnit.DAYS,
            new Query("tea", Set.of()),
            new Object());
    keys.forEach(key -> east.put(key, keys.indexOf(key)));
    keys.forEach(
        key -> assertEquals(keys.indexOf(key), west.get(key, Integer.class), key::toString));
  }

  @Test
  void equalKeysAlwaysMeet() {
    String tea = "tea";
    UUID id = UUID.randomUUID();
    east.put(
        new SimpleKey(new Query(tea, new LinkedHashSet<>(List.of(1, 2))), tea, List.of(id)), 3);
    Object equal =
        new SimpleKey(
            new Query(tea, new TreeSet<>(List.of(1, 2)).reversed()),
            String.valueOf(tea.toCharArray()),
            new ArrayList<>(List.of(UUID.fromString(id.toString()))));
    assertTrue(west.evictIfPresent(equal));
  }

  @Test
  void aKeyWithoutAnEndOrWithHiddenContentIsRefused() {
    Opaque cycle = new Opaque(null);
    cycle.content = cycle;
    assertThrows(IllegalArgumentException.class, () -> east.get(cycle));
    assertThrows(IllegalArgumentException.class, () -> east.get(ByteBuffer.allocate(1)));
  }

  @Test
  void aValueThatIsTooLargeTakesTheOldOneAway() {
    east.put("tea", 3);
    east.put("tea", new byte[1 << 20]);
    assertNull(west.get("tea"));
  }

  @Test
  void concurrentCallersShareOneLoad() {
    CompletableFuture<Integer> loaded = new CompletableFuture<>();
    CompletableFuture<Integer> first = east.retrieve("tea", () -> loaded);
    CompletableFuture<Integer> second =
        east.retrieve("tea", () -> CompletableFuture.completedFuture(-1));
    loaded.complete(3);
    assertEquals(List.of(3, 3, 3), List.of(first.join(), second.join(), west.get("tea", () -> -1)));

    Thread caller = Thread.currentThread();
    assertEquals(true, east.get("thread", () -> Thread.currentThread().equals(caller)));
    assertThrows(
        Cache.ValueRetrievalException.class,
        () ->
            east.get(
                "failing",
                () -> {
                  throw new IOException();
                }));
    assertNull(east.get("failing", () -> null));
  }

  @Test
  void aClusterThatNeverRespondsIsAMiss() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Parley parley =
            Parley.at(URI.create("http://127.0.0.1:" + silent.getLocalPort()))
                .login("a", "b")
                .connect()) {
      Cache cache = manager(parley, Duration.ofMillis(50)).getCache("prices");
      assertEquals(3, cache.get("tea", () -> 3));
      assertNull(cache.get("tea"));
    }
  }
}
