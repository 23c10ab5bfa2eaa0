package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.next;
import static io.parley.client.testing.ClientContract.refused;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AtomicBatch;
import io.parley.client.BatchResult;
import io.parley.client.Codec;
import io.parley.client.LiveMap;
import io.parley.client.Parley;
import io.parley.client.ParleyMap;
import io.parley.client.ParleySet;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.SetMember;
import io.parley.client.Stored;
import io.parley.client.Versioned;
import io.parley.client.Written;
import io.parley.text.AwkwardNames;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** What an application sees of sets and maps, whether the nodes are real or in memory. */
@NullMarked
public interface CollectionsContract extends ClientContract {
  private ParleySet set(String node) {
    return client(node).set(name("set"));
  }

  private ParleyMap<String> map(String node) {
    return client(node).map(name("map"), TEXT);
  }

  /** A key's values, the latest first. */
  static <V> List<V> values(ParleyMap<V> map, String key) {
    return map.get(key).stream()
        .flatMap(read -> read.values().stream())
        .map(Stored::value)
        .toList();
  }

  @Test
  default void aSetAddsListsAndRemovesMembers() {
    ParleySet set = set("n1");
    assertEquals(Set.of(), set.members());
    assertFalse(set.remove("ann"));
    set.add("bob");
    Written first = set.add("ann");
    assertEquals(new Written(set.get("ann").orElseThrow().version(), 1, false), first);
    Written second = set.add("ann");
    assertFalse(set.remove("ann", first.version()), "the second add stays");
    awaitReplication();

    assertEquals(List.of("ann", "bob"), List.copyOf(set("n2").members()));
    assertEquals(set.get("ann").orElseThrow(), set("n2").list().get("ann"));
    assertTrue(set("n2").remove("ann", second.version()));
    assertFalse(set("n2").contains("ann"));
    assertTrue(set("n2").contains("bob"));
  }

  @Test
  default void manyKeysAreWrittenReadAndCounted() {
    ParleyMap<String> map = map("n1");
    assertEquals(0, map.size());
    assertThrows(IllegalArgumentException.class, () -> map.putAll(Map.of("a", "1", "", "2")));
    assertFalse(map.containsKey("a"));
    map.putAll(Map.of("a", "1", "b", "2", "c", "3"));
    String first = map.get("b").orElseThrow().version();
    map.put("b", "one", first);
    map.put("b", "rival", first);
    map.remove("c");
    map.expiringAt(Instant.now().minusSeconds(60)).put("expired", "");
    map.put("parley-claim:" + UUID.randomUUID(), "a set's reservation");
    set("n1").add("parley-claim:ann");
    awaitReplication();

    assertEquals(List.of(2L, 1L), List.of(map("n2").size(), set("n2").size()));
    assertTrue(map("n2").containsKey("b"));
    Map<String, Versioned<String>> read = map("n2").getAll(List.of("b", "c", "a", "b"));
    assertEquals(List.of("b", "a"), List.copyOf(read.keySet()));
    assertEquals(map.entries(), read);
    assertEquals(map.toMap(), map("n2").asMap());
    assertEquals(Set.of("parley-claim:ann"), set("n2").asSet());

    ParleyMap<Integer> numbers =
        client("n1").map(name("numbers"), Codec.of("text/plain", _ -> new byte[0], _ -> null));
    numbers.put("none", 0);
    assertEquals(numbers.toMap().entrySet(), numbers.asMap().entrySet());
  }

  @Test
  default void aRenewalKeepsEachValueAndAddsNone() {
    Duration day = Duration.ofDays(1);
    ParleyMap<String> map = map("n1").expiringAfter(Duration.ofHours(1));
    assertFalse(map.renew("k", day));
    assertFalse(set("n1").renew("ann", day));
    assertEquals(List.of(0L, 0L), List.of(map.size(), set("n1").size()));

    String first = map.put("k", "first").version();
    map.put("k", "earlier", first);
    map.put("k", "later", first);
    set("n1").add("ann");
    assertTrue(map.renew("k", day));
    assertTrue(set("n1").renew("ann", day));
    awaitReplication();
    assertEquals(List.of("later", "earlier"), values(map("n2"), "k"));
    for (Stored<String> value : map("n2").get("k").orElseThrow().values()) {
      assertEquals(
          24,
          Duration.between(value.timestamp(), value.expires().orElseThrow())
              .plusMinutes(1)
              .toHours());
    }
    assertTrue(set("n2").get("ann").orElseThrow().expires().isPresent());
  }

  @Test
  default void aWriteWithAVersionReplacesOnlyWhatWasRead() {
    ParleyMap<String> map = map("n1");
    assertEquals(Optional.empty(), map.get("k"));
    String first = map.create("k", "one").version();
    refused("precondition-failed", () -> map.create("k", "again"));
    assertEquals(1, map.put("k", "", first).values());
    assertEquals(2, map.put("k", "late", first).values());

    Versioned<String> read = map.get("k").orElseThrow();
    assertTrue(read.hasConflict());
    assertEquals("late", read.value());
    assertEquals(List.of("late", ""), values(map, "k"));
    assertEquals(Map.of("k", read), map.entries());
    assertEquals(1, map.put("k", "settled", read.version()).values());
    assertFalse(map.remove("k", read.version()));
    assertEquals(List.of("settled"), values(map, "k"));
    refused("invalid-request", () -> map.put("k", "x", "no version"));
    assertTrue(map.remove("k"));
    map.create("k", "anew");
  }

  @Test
  default void aSplitKeepsRivalsAndTheAddsThatARemovalHasNotSeen() {
    set("n1").add("kept");
    set("n1").add("gone");
    map("n1").put("k", "old");
    awaitReplication();
    split();
    try {
      set("n1").clear();
      set("n2").add("kept");
      set("n3").remove("gone");
      map("n1").put("k", "a");
      map("n2").put("k", "b");
      map("n3").remove("k");
    } finally {
      heal();
    }
    for (String node : NODES) {
      assertEquals(Set.of("kept"), set(node).members());
      assertEquals(Set.of("a", "b"), Set.copyOf(values(map(node), "k")));
      assertEquals(map("n1").get("k"), map(node).get("k"));
    }
    map("n3").withLevel(ReplicationLevel.ALL).put("k", "c");
    assertEquals(List.of("c"), values(map("n1"), "k"));
  }

  @Test
  default void anUpdateMergesRivalsOrRefusesThem() {
    ParleyMap<String> map = map("n1");
    String first = map.put("k", "a").version();
    map.put("k", "b");
    map.put("k", "c", first);
    map.put("k", "d", first);
    assertThrows(IllegalStateException.class, () -> map.update("k", value -> value));

    ParleyMap<String> joined = map.merging(String::concat);
    assertEquals("bcd", joined.entries().get("k").value());
    assertEquals(Optional.of("bcd!"), joined.update("k", value -> value.map(text -> text + "!")));
    assertEquals(List.of("bcd!"), values(map, "k"));
    assertEquals(Optional.empty(), map.update("k", value -> Optional.empty()));
    assertEquals(Optional.empty(), map.update("k", value -> value));
    assertEquals(Map.of(), map.entries());
  }

  @Test
  default void concurrentUpdatesAtOneNodeAllCount() {
    ParleyMap<Integer> map = client("n1").map(name("map"), Integer.class);
    IntStream.range(0, 10)
        .mapToObj(i -> map.updateAsync("k", count -> Optional.of(count.orElse(0) + 1)))
        .toList()
        .forEach(CompletableFuture::join);
    assertEquals(List.of(10), values(map, "k"));
  }

  @Test
  default void oneOfConcurrentClaimsWins() {
    List<CompletableFuture<Optional<Written>>> claims =
        NODES.stream().map(node -> map(node).claimAsync("seat", node)).toList();
    List<String> winners =
        NODES.stream().filter(node -> claims.get(NODES.indexOf(node)).join().isPresent()).toList();
    awaitReplication();
    assertEquals(1, winners.size(), winners::toString);
    assertEquals(winners, values(map("n1"), "seat"));

    assertTrue(set("n1").claim("ann").orElseThrow().alone());
    awaitReplication();
    assertEquals(Optional.empty(), set("n2").claim("ann"));
  }

  @Test
  default void aBatchChangesAllItsElementsOrNone() {
    ParleySet set = set("n1");
    ParleyMap<String> map = map("n1");
    BatchResult result =
        client("n1")
            .batch()
            .level(ReplicationLevel.ALL)
            .add(set, "ann")
            .remove(set, "nobody")
            .create(map, "a", "1")
            .put(map, "b", "2")
            .commit();
    List<String> versions = result.elements().stream().map(Written::version).toList();
    assertEquals(
        List.of(true, true, true), result.elements().stream().map(Written::alone).toList());
    assertEquals(map("n3").get("b").orElseThrow().version(), versions.get(2));

    AtomicBatch taken = client("n1").batch().remove(set, "ann").create(map, "a", "again");
    refused("precondition-failed", taken::commit);
    assertTrue(set.contains("ann"));
    client("n1")
        .batch()
        .remove(set, "ann", versions.get(0))
        .remove(map, "a", versions.get(1))
        .put(map, "b", "3", versions.get(2))
        .put(map, "c", "4")
        .remove(map, "c")
        .commit();
    assertEquals(Set.of(), set.members());
    assertEquals(Set.of("b"), map.entries().keySet());
    assertEquals(List.of("3"), values(map, "b"));
  }

  @Test
  default void aCollectionIsApartFromThoseWhoseNamesBeginWithItsOwn() {
    Parley parley = client("n1");
    List<String> names = Stream.of("ada", "ada.", "ada.lovelace").map(this::name).toList();
    for (String name : names) {
      parley.set(name).add("lovelace");
      parley.map(name, TEXT).put("lovelace", name);
    }
    assertEquals(names, parley.listSets(name("")));
    assertEquals(Set.of("lovelace"), parley.set(names.get(0)).members());
    parley.set(names.get(0)).clear();
    parley.map(names.get(1), TEXT).clear();
    assertEquals(names.subList(1, 3), parley.listSets(name("ada")));
    assertEquals(List.of(names.get(0), names.get(2)), parley.listMaps(name("ada")));
  }

  @Test
  default void namesAndKeysMayHaveAnyPrintableCharacters() {
    List<String> keys =
        List.of(
            "a/b",
            "a b+c",
            "100%",
            "%2F",
            "?#&=;",
            "\"\\",
            "values",
            "é",
            "e\u0301",
            "\uffee",
            "😀",
            "ß".repeat(200));
    ParleySet set = client("n1").set(name("ü/😀 +%"));
    ParleyMap<String> map = client("n1").map(set.name(), TEXT);
    for (String key : keys) {
      set.add(key);
      map.put(key, key);
      assertEquals(key, set.get(key).orElseThrow().name());
      assertEquals(List.of(key), values(map, key));
    }
    assertEquals(Set.copyOf(keys), set.members());
    assertEquals(List.copyOf(set.members()), List.copyOf(map.entries().keySet()));
    // Concurrent reads share a request, which has another form.
    List<CompletableFuture<Optional<Versioned<String>>>> reads =
        keys.stream().map(map::getAsync).toList();
    assertEquals(keys, reads.stream().map(read -> read.join().orElseThrow().value()).toList());
    for (String key : List.of("", "a\u001fb", "x".repeat(201))) {
      assertThrows(IllegalArgumentException.class, () -> set.add(key));
      assertThrows(IllegalArgumentException.class, () -> map.get(key));
    }
  }

  @Test
  default void whatServersWouldTakeForAnotherPathIsReadAndRemoved() {
    Parley parley = client("n1");
    for (String key : AwkwardNames.ALL) {
      String name = name("x/") + key;
      ParleyMap<String> map = parley.map(name, TEXT);
      map.put(key, key);
      parley.set(name).add(key);
      parley.register(name, TEXT).put(key);
      parley.counter(name).add(2);
      parley.maximum(name).raise(3);
      assertEquals(List.of(key), values(map, key));
      assertEquals(Map.of(key, key), map.toMap());
      assertEquals(key, parley.set(name).get(key).orElseThrow().name());
      assertEquals(key, parley.register(name, TEXT).get().orElseThrow().value());
      assertEquals(2, parley.counter(name).value().intValue());
      assertEquals(3, parley.maximum(name).value().orElseThrow());
      assertEquals(2, parley.counters(name).list().get(name).intValue());
      map.remove(key);
      assertEquals(Optional.empty(), map.get(key));
    }
    for (String name : List.of("", "a\0b", "\033a")) {
      assertEquals(400, assertThrows(RefusedException.class, parley.counter(name)::value).status());
    }
    assertThrows(IllegalArgumentException.class, () -> parley.counter("\ud800"));
  }

  @Test
  default void watchesAndLiveMapsFollowOneCollection() throws InterruptedException {
    ParleyMap<String> map = map("n1");
    String first = map.put("k", "a").version();
    awaitReplication();
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    set("n2").watch((member, now) -> seen.add(member + " " + now.isPresent()));
    map("n2")
        .merging(String::concat)
        .watch((key, now) -> seen.add(key + " " + now.map(Versioned::value).orElse("gone")));
    try (LiveMap<SetMember> members = set("n2").live();
        LiveMap<Versioned<String>> entries = map("n2").live()) {
      assertEquals("k a", next(seen));
      client("n1").set(name("set.other")).add("bob");
      client("n1").map(name("set"), TEXT).put("bob", "a map of the set's name");
      set("n1").add("ann");
      assertEquals("ann true", next(seen));
      map.put("k", "b");
      assertEquals("k b", next(seen));
      map.put("k", "c", first);
      assertEquals("k bc", next(seen));
      eventually("added", () -> assertEquals(set("n1").list(), members));
      eventually("written", () -> assertEquals(map.entries(), entries));

      map.remove("k");
      assertEquals("k gone", next(seen));
      set("n1").remove("ann");
      assertEquals("ann false", next(seen));
      eventually("removed", () -> assertTrue(members.isEmpty() && entries.isEmpty()));
    }
  }
}
