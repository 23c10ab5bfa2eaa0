package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.next;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.AppendOptions;
import io.parley.client.Appended;
import io.parley.client.Checkpoint;
import io.parley.client.Checkpoints;
import io.parley.client.Codec;
import io.parley.client.Counter;
import io.parley.client.NotReplicatedException;
import io.parley.client.Parley;
import io.parley.client.ReplicationLevel;
import io.parley.client.Stored;
import io.parley.client.UnavailableException;
import io.parley.it.Tier;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contract without any waiting, and what only the cluster in memory promises. */
class InMemoryClusterTest
    implements LiveMapsContract,
        StreamsContract,
        ProcessorsContract,
        ReceiptsContract,
        RetentionContract,
        ViewsContract,
        StatementsContract,
        CorrectionsContract,
        CloudEventsContract {
  private final InMemoryCluster cluster = InMemoryCluster.start(3);

  @AfterEach
  void close() {
    cluster.close();
  }

  @Override
  public Parley client(String node) {
    return cluster.client(node);
  }

  @Override
  public Optional<String> user() {
    return Optional.empty();
  }

  @Override
  public String name(String suffix) {
    return "test." + suffix;
  }

  @Override
  public void awaitReplication() {
    // A write has replicated when it returns.
  }

  @Override
  public void split() {
    cluster.split();
  }

  @Override
  public void advance(Duration time) {
    cluster.advance(time);
  }

  @Override
  public void heal() {
    cluster.heal();
  }

  @Test
  void onlyTheLargerSideIsAMajority() {
    cluster.split("n3");
    try (Parley safe = cluster.connection("n1").level(ReplicationLevel.MAJORITY).connect()) {
      safe.counter("c").add(1);
      Counter all = safe.counter("c").withLevel(ReplicationLevel.ALL);
      assertEquals(
          List.of("n1", "n2"),
          assertThrows(NotReplicatedException.class, () -> all.add(1)).nodes());
    }
    assertEquals(2, client("n2").counter("c").value().intValue());
    assertEquals(0, client("n3").counter("c").value().intValue());
  }

  @Test
  void eachNodeHasExactlyTheWritesThatCouldReachItAcrossChangingSplits() {
    Random random = new Random(1);
    try (InMemoryCluster five = InMemoryCluster.start(5)) {
      List<String> ids = new ArrayList<>(five.nodes());
      Map<String, TreeSet<Integer>> known = new HashMap<>();
      ids.forEach(id -> known.put(id, new TreeSet<>()));
      for (int step = 0; step < 60; step++) {
        Collections.shuffle(ids, random);
        int size = 1 + random.nextInt(4);
        five.split(ids.get(0), ids.subList(1, size).toArray(String[]::new));
        Parley writer = five.client(ids.get(0));
        writer
            .batch()
            .add(writer.counter("c"), 1)
            .put(writer.register("r", TEXT), "" + step)
            .commit();
        known.get(ids.get(0)).add(step);
        for (List<String> side : List.of(ids.subList(0, size), ids.subList(size, 5))) {
          for (String id : side) {
            TreeSet<Integer> writes = known.get(id);
            side.forEach(other -> writes.addAll(List.copyOf(known.get(other))));
            assertEquals(writes.size(), five.client(id).counter("c").value().intValue());
            assertEquals(
                writes.stream().max(Integer::compare).map(String::valueOf),
                five.client(id).register("r", TEXT).get().map(Stored::value));
          }
        }
      }
    }
  }

  @Test
  @Tag(Tier.FULL)
  void healingCarriesMoreThanOneMessageHolds() {
    cluster.split();
    for (int i = 0; i < 40; i++) {
      cluster.client().log().append(new byte[200_000], Codec.bytes());
    }
    cluster.heal();
    assertEquals(40, client("n3").log().lag("").entries());
  }

  @Test
  void concurrentWritesAllCountAtTheSmallestAndLargestSize() {
    for (int size : new int[] {1, 32}) {
      try (InMemoryCluster sized = InMemoryCluster.start(size)) {
        IntStream.range(0, 500)
            .mapToObj(i -> sized.client("n" + (1 + i % size)).counter("c").addAsync(1))
            .toList()
            .forEach(CompletableFuture::join);
        assertEquals(500, sized.client().counter("c").value().intValue());
      }
    }
  }

  @Test
  void aWatchMayCallTheCluster() throws InterruptedException {
    BlockingQueue<BigInteger> results = new LinkedBlockingQueue<>();
    client("n1").counter("c").watch(value -> results.add(client("n2").counter("calls").add(1)));
    assertEquals(BigInteger.ONE, next(results));
    client("n1").counter("c").add(1);
    assertEquals(BigInteger.TWO, next(results));
  }

  @Test
  void timeExpiresCheckpointsAndKeys() {
    AppendOptions keyed = AppendOptions.DEFAULT.withIdempotencyKey("k");
    Appended first = cluster.client().log().append("a", TEXT, keyed);
    cluster.client().checkpoints().open("late", Set.of("n1"));
    cluster.advance(Duration.ofDays(2));
    assertEquals(
        Checkpoint.Status.EXPIRED, client("n2").checkpoints().get("late").orElseThrow().status());
    Appended second = cluster.client().log().append("a", TEXT, keyed);
    assertEquals(2, Duration.between(first.timestamp(), second.timestamp()).toDays());
    assertEquals(2, client("n3").log().lag("").entries());
  }

  @Test
  void theLatestFiveCheckpointsAreKept() {
    Checkpoints checkpoints = cluster.client().checkpoints();
    for (int i = 1; i <= 6; i++) {
      checkpoints.open("c" + i, Set.of("n1"));
      checkpoints.submit("c" + i, "n1", i, new byte[i]);
    }
    assertEquals(Optional.empty(), checkpoints.get("c1"));
    assertEquals(2, checkpoints.state("c2", "n1").length);
  }

  @Test
  void twoSidesCanMakeACheckpointConflicted() {
    cluster.split();
    client("n1").checkpoints().open("c", Set.of("n1", "n2"));
    client("n2").checkpoints().open("c", Set.of("n2"));
    cluster.heal();
    assertEquals(
        Checkpoint.Status.CONFLICTED, client("n3").checkpoints().get("c").orElseThrow().status());
  }

  @Test
  void misuseIsRejected() {
    assertEquals(
        "node: got \"n4\", want one of [n1, n2, n3]",
        assertThrows(IllegalArgumentException.class, () -> client("n4")).getMessage());
    assertThrows(IllegalArgumentException.class, () -> InMemoryCluster.start(0));
    assertThrows(IllegalArgumentException.class, () -> cluster.split("n4"));
    assertThrows(IllegalArgumentException.class, () -> cluster.split("n1", "n2", "n3"));
    assertThrows(IllegalArgumentException.class, () -> cluster.advance(Duration.ofSeconds(-1)));
    Counter counter = cluster.client().counter("c");
    cluster.close();
    assertThrows(UnavailableException.class, () -> counter.add(1));
    assertThrows(IllegalStateException.class, cluster::client);
  }
}
