package io.parley.client;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.watch.LiveValues;
import io.parley.client.testing.CollectionsContract;
import io.parley.client.testing.InMemoryCluster;
import io.parley.client.testing.LoopbackCluster;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** An expiry survives an update, and takes effect in a live map without its node. */
class ExpiringValuesTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Instant PAST = Instant.parse("2020-01-01T00:00:00Z");
  private static final Instant FUTURE = Instant.parse("9000-01-01T00:00:00Z");

  private Instant now = PAST;
  private boolean connected = true;
  private final LiveValues<String> values =
      new LiveValues<>(event -> event.text("text"), () -> now, () -> connected);

  private static Optional<Instant> expiry(ParleyMap<String> map) {
    return map.get("k").orElseThrow().values().getFirst().expires();
  }

  private static void append(ParleyMap<String> map) {
    map.update("k", value -> Optional.of(value.orElse("") + "!"));
  }

  @Test
  void anUpdateKeepsTheExpiryUnlessItsMapHasOne() {
    try (InMemoryCluster cluster = InMemoryCluster.start(1)) {
      ParleyMap<String> map = cluster.client().map("m", Codec.text());
      map.expiringAfter(HOUR).put("k", "a");
      Optional<Instant> first = expiry(map);
      append(map);
      assertEquals(first, expiry(map));
      append(map.expiringAfter(HOUR.multipliedBy(2)));
      cluster.advance(HOUR);
      assertEquals(List.of("a!!"), CollectionsContract.values(map, "k"));
      cluster.advance(HOUR);
      append(map);
      assertEquals(List.of("!"), CollectionsContract.values(map, "k"));
      assertEquals(Optional.empty(), expiry(map));
    }
  }

  @Test
  void anUpdateOfRivalsLastsAsLongAsTheLongestOfThem() {
    try (InMemoryCluster cluster = InMemoryCluster.start(1)) {
      ParleyMap<String> map = cluster.client().map("m", Codec.text()).merging(String::concat);
      String replaced = map.put("k", "a").version();
      map.expiringAt(FUTURE).put("k", "b");
      map.expiringAfter(HOUR).put("k", "c", replaced);
      append(map);
      assertEquals(Optional.of(FUTURE), expiry(map));
      map.put("k", "d", replaced);
      append(map);
      assertEquals(Optional.empty(), expiry(map));
    }
  }

  /** The fields of a value that was written at {@link #PAST}. */
  private static String value(String text, Instant expires) {
    return "'text':'%s','mediaType':'text/plain','stamp':'%s','timestamp':'%s','expires':'%s'"
        .formatted(text, text, PAST, expires)
        .replace('\'', '"');
  }

  private static String item(String format, Object... values) {
    return format.replace('\'', '"').formatted(values);
  }

  @Test
  void whatHasExpiredIsGoneFromADisconnectedMap() throws IOException {
    String gone = value("gone", PAST.plus(HOUR));
    String kept = value("kept", FUTURE);
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = Parley.at(node.uri()).login("a", "b").connect()) {
      node.stream(
          UnreliableNode.page(
              item("{'register':'gone',%s}", gone),
              item("{'register':'kept',%s}", kept),
              item("{'set':'s','member':'gone','version':'v',%s}", gone),
              item("{'set':'s','member':'kept','version':'v',%s,'rivals':[{%s}]}", gone, kept),
              item("{'map':'m','key':'gone','version':'v',%s,'rivals':[{%s}]}", gone, gone),
              item(
                  "{'map':'m','key':'kept','version':'v',%s,'rivals':[{%s},{%s},{%s}]}",
                  gone, kept, gone, kept)));
      LiveMap<String> registers = parley.registers("", Codec.text()).map();
      LiveMap<SetMember> members = parley.set("s").live();
      LiveMap<Versioned<String>> entries =
          parley.map("m", Codec.text()).merging(String::concat).live();
      for (LiveMap<?> map : List.of(registers, members, entries)) {
        eventually("loaded", () -> assertTrue(map.containsKey("kept")));
      }
      node.refuse(503);
      for (LiveMap<?> map : List.of(registers, members, entries)) {
        eventually("expired", () -> assertEquals(Set.of("kept"), map.keySet()));
      }
      assertEquals(Optional.of(FUTURE), members.get("kept").expires());
      assertEquals("keptkept", entries.get("kept").value());
    }
  }

  @Test
  void aValueThatAWrongClockHasRemovedReturnsWithTheConnection() throws Exception {
    try (LoopbackCluster cluster = new LoopbackCluster(Thread::startVirtualThread)) {
      Semaphore opens = new Semaphore(1);
      Semaphore ends = new Semaphore(0);
      byte[] page =
          UnreliableNode.page(item("{'register':'r',%s}", value("a", PAST.plus(HOUR))))
              .getBytes(UTF_8);
      cluster.otherwise(
          exchange -> {
            if (!exchange.getRequestURI().getPath().endsWith("/watch")) {
              cluster.serve(exchange);
            } else if (opens.tryAcquire()) {
              exchange.sendResponseHeaders(200, 0);
              exchange.getResponseBody().write(page);
              exchange.getResponseBody().flush();
              ends.acquireUninterruptibly();
            }
          });
      try (Parley parley = Parley.at(URI.create(cluster.url("n1"))).login("a", "b").connect()) {
        LiveMap<String> map = parley.registers("", Codec.text()).map();
        eventually("loaded", () -> assertEquals("a", map.get("r")));
        ends.release();
        eventually("expired", () -> assertNull(map.get("r")));
        opens.release();
        eventually("loaded again", () -> assertEquals("a", map.get("r")));
      } finally {
        ends.release(2);
      }
    }
  }

  private void show(String name, String fields) {
    values.changed(name, Optional.of(Json.members("{" + fields + "}")));
    values.consistent();
  }

  @Test
  void aSilentConnectionKeepsAValueNoLongerThanItsLifetime() {
    now = PAST.plus(Duration.ofDays(1));
    show("a", value("a", PAST.plus(HOUR)));
    now = now.plus(HOUR).minusMillis(1);
    assertEquals("a", values.get("a"));
    now = now.plusMillis(1);
    assertNull(values.get("a"));
  }

  @Test
  void aClockThatIsBehindDoesNotKeepAValueInADisconnectedMap() {
    now = PAST.minus(Duration.ofDays(1));
    show("a", value("a", PAST.plus(HOUR)));
    Map<String, String> before = values.snapshot();
    now = now.plus(HOUR);
    assertEquals("a", values.get("a"));
    connected = false;
    assertTrue(values.snapshot().isEmpty());
    assertFalse(before.isEmpty());
  }

  @Test
  void aLaterWriteReplacesTheExpiry() {
    show("renewed", value("a", PAST.plus(HOUR)));
    show("permanent", value("a", PAST.plus(HOUR)));
    show("renewed", value("b", FUTURE));
    show("permanent", "\"text\":\"c\"");
    now = now.plus(HOUR);
    connected = false;
    assertEquals(Map.of("renewed", "b", "permanent", "c"), values.snapshot());
  }
}
