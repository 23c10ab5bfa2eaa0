package io.parley.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.local.MemoryStore;
import io.parley.replica.Limits;
import io.parley.replica.Store;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What gossip costs with very many nodes and origins, in rounds and in bytes on the wire. */
@Tag(Tier.FULL)
class LargeClusterTest {
  private static final int NODES = 1024;
  private static final int MAX_ROUNDS = Integer.numberOfTrailingZeros(NODES) + 4;
  private static final int MAX_IDLE_BYTES = 3 * 2000;

  @Test
  void aWriteReaches1024NodesInFewRoundsAndIsSentToEachAboutOnce() {
    Store.Contents history = LargeCluster.history(5000).load();
    LargeCluster cluster =
        new LargeCluster(Stream.generate(() -> new SharedHistory(history)).limit(NODES).toList());
    cluster.rounds(1);
    long idle = cluster.takeBytes() / NODES;
    System.out.printf("Equal: %d B for each node and round%n", idle);
    assertTrue(idle <= MAX_IDLE_BYTES, idle + " B");

    for (int entries : List.of(1, 64)) {
      cluster
          .members
          .get(entries)
          .turn(
              batch ->
                  IntStream.range(0, entries)
                      .forEach(
                          i -> batch.append("text/plain", new byte[entries == 1 ? 200 : 4096])));
      int missing = entries == 1 ? 200 : entries * 4096;
      int rounds = cluster.converge(MAX_ROUNDS);
      cluster.rounds(1);
      long bytes = cluster.takeBytes() / (NODES - 1);
      System.out.printf(
          "%d B missing: %d rounds, %d B for each node in all; equal nodes send %d B in that time%n",
          missing, rounds, bytes, (rounds + 1) * idle);
      // Finding one small entry costs more than sending it.
      assertTrue(bytes <= (entries == 1 ? rounds * MAX_IDLE_BYTES : 1.2 * missing), bytes + " B");
    }
  }

  @Test
  void aNewNodeFetchesAllOriginsThatThereCanBeAndAllStillWrite() {
    MemoryStore history = LargeCluster.history(Limits.MAX_ORIGINS - 3);
    LargeCluster cluster = new LargeCluster(List.of(history, history.copy(), new MemoryStore()));
    cluster.converge(40);
    cluster.members.forEach(one -> one.turn(batch -> batch.append("text/plain", new byte[1])));
    cluster.converge(4);
    System.out.printf("All origins fetched with %d B%n", cluster.takeBytes());

    cluster.members.forEach(one -> assertEquals(Limits.MAX_ORIGINS, one.gossip.state().entries()));
  }
}
