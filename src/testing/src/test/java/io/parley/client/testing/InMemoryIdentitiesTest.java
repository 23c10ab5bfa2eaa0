package io.parley.client.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AppendOptions;
import io.parley.client.Appended;
import io.parley.client.Codec;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What a server does to identities in the background, which the cluster in memory lacks. */
class InMemoryIdentitiesTest {
  private static Appended append(InMemoryCluster cluster) {
    return cluster.client().stream("orders")
        .append("a", Codec.text(), AppendOptions.DEFAULT.withId("1"));
  }

  @Test
  void anIdExpiresOnceItIsOldAndEveryNodeHasIt() {
    try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
      append(cluster);
      cluster.advance(Duration.ofDays(6));
      assertTrue(append(cluster).duplicate());
      cluster.advance(Duration.ofDays(2));
      cluster.split();
      assertFalse(append(cluster).duplicate());
      cluster.advance(Duration.ofDays(8));
      assertTrue(append(cluster).duplicate());
      cluster.heal();
      assertFalse(append(cluster).duplicate());
    }
  }

  @Test
  void aCursorOfAnotherClusterBlocksNoEntry() {
    try (InMemoryCluster other = InMemoryCluster.start(1);
        InMemoryCluster cluster = InMemoryCluster.start(3)) {
      append(other);
      append(cluster);
      assertEquals(1, cluster.client().log().read(other.client().log().end(), 10).entries().size());
    }
  }
}
