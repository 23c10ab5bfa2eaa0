package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.next;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Codec;
import io.parley.client.NotReplicatedException;
import io.parley.client.Parley;
import io.parley.client.ParleyMap;
import io.parley.client.ParleySet;
import io.parley.client.ReplicationLevel;
import io.parley.client.UnavailableException;
import io.parley.client.Versioned;
import io.parley.client.Written;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sets and maps in the splits and at the times that only the cluster in memory can arrange. */
@NullMarked
class InMemoryCollectionsTest {
  private final InMemoryCluster cluster = InMemoryCluster.start(3);
  private final ParleyMap<String> east = cluster.client("n1").map("m", Codec.text());
  private final ParleyMap<String> west = cluster.client("n2").map("m", Codec.text());

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aClaimWithoutAMajorityIsWithdrawn() {
    cluster.split("n1");
    String message =
        assertThrows(UnavailableException.class, () -> east.claim("k", "a")).getMessage();
    assertTrue(message.contains("too few nodes"), message);
    assertEquals(Optional.empty(), east.get("k"));
    assertThrows(
        UnavailableException.class, () -> west.withLevel(ReplicationLevel.ALL).claim("k", "b"));
    assertTrue(west.claim("k", "c").isPresent());
    cluster.heal();
    assertEquals(List.of("c"), CollectionsContract.values(east, "k"));
  }

  @Test
  void aKeyCanBeClaimedAgainOnceItIsRemovedOrHasExpired() {
    String version = east.claim("k", "a").orElseThrow().version();
    east.remove("k", version);
    assertTrue(west.expiringAfter(Duration.ofHours(1)).claim("k", "b").isPresent());
    assertEquals(Optional.empty(), east.claim("k", "c"));
    cluster.advance(Duration.ofHours(1));
    assertTrue(east.claim("k", "c").isPresent());
  }

  @Test
  void onlyAWriteThatAMajorityHasWithoutARivalIsAlone() {
    Written first = east.put("k", "a");
    assertFalse(first.alone());
    ParleyMap<String> majority = east.withLevel(ReplicationLevel.MAJORITY);
    assertTrue(majority.put("k", "b").alone());
    Written late = majority.put("k", "c", first.version());
    assertEquals(new Written(late.version(), 2, false), late);
    cluster.split("n1");
    assertThrows(NotReplicatedException.class, () -> majority.put("k", "d"));
    assertEquals(List.of("d"), CollectionsContract.values(east, "k"));
  }

  @Test
  void updatesOnBothSidesAreMerged() {
    east.put("k", "a");
    cluster.split();
    east.update("k", value -> value.map(text -> text + "b"));
    west.update("k", value -> value.map(text -> text + "c"));
    cluster.heal();
    ParleyMap<String> merged = east.merging((earlier, later) -> earlier + "|" + later);
    assertEquals(Optional.of("ab|ac"), merged.update("k", value -> value));
    assertEquals(List.of("ab|ac"), CollectionsContract.values(west, "k"));
  }

  @Test
  void anUpdateStartsAgainAfterAWriteInBetween() {
    List<Optional<String>> given = new CopyOnWriteArrayList<>();
    east.update(
        "k",
        value -> {
          given.add(value);
          if (given.size() < 3) {
            west.put("k", "other " + given.size());
          }
          return Optional.of("own");
        });
    assertEquals(List.of(Optional.empty(), Optional.of("other 1"), Optional.of("other 2")), given);
    assertEquals(List.of("own"), CollectionsContract.values(west, "k"));
  }

  @Test
  void anExpiryTakesOnlyItsOwnValue() throws InterruptedException {
    cluster.split();
    west.put("k", "stays");
    east.expiringAfter(Duration.ofHours(1)).put("k", "goes");
    cluster.heal();
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    west.watch((key, now) -> seen.add(now.map(Versioned::value).orElse("gone")));
    assertEquals("goes", next(seen));
    cluster.advance(Duration.ofHours(1));
    assertEquals("stays", next(seen));
    assertEquals(List.of("stays"), CollectionsContract.values(east, "k"));
  }

  @Test
  void aVersionThatHasNotArrivedIsNotTakenForAnOldOne() {
    cluster.split();
    String version = east.put("k", "a").version();
    try (Parley hasty = cluster.connection("n2").timeout(Duration.ofSeconds(1)).connect()) {
      assertThrows(
          UnavailableException.class, () -> hasty.map("m", Codec.text()).remove("k", version));
    }
    cluster.heal();
    assertTrue(west.remove("k", version));
  }

  @Test
  void listsAndClearsReachBeyondOnePage() {
    ParleySet set = cluster.client().set("s");
    List<String> members = IntStream.range(1000, 2100).mapToObj(i -> "😀" + i).toList();
    members.stream().map(set::addAsync).toList().forEach(CompletableFuture::join);
    assertEquals(members, List.copyOf(set.members()));
    set.clear();
    assertEquals(List.of(), cluster.client("n3").listSets(""));

    Map<String, String> large = new HashMap<>();
    IntStream.range(0, 40).forEach(i -> large.put("k" + i, "x".repeat(60_000) + i));
    large.forEach(east::put);
    Map<String, String> listed = new HashMap<>();
    west.entries().forEach((key, read) -> listed.put(key, read.value()));
    assertTrue(large.equals(listed));
  }

  @Test
  void moreCollectionsCanBeWatchedThanAStreamHasNames() {
    Set<String> seen = ConcurrentHashMap.newKeySet();
    cluster.client().set("s100").add("unwatched");
    for (int i = 0; i < 100; i++) {
      ParleySet set = cluster.client().set("s" + i);
      set.add("m");
      set.watch((member, now) -> seen.add(set.name() + " " + member));
    }
    eventually("all", () -> seen.size() >= 100, all -> all);
    assertEquals(
        IntStream.range(0, 100).mapToObj(i -> "s" + i + " m").collect(Collectors.toSet()), seen);
  }
}
