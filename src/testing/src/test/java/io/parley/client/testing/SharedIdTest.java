package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.Checkpoints;
import io.parley.client.RefusedException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The mailer opens the id "x" during a split, and the shop opens it later on the other side. */
class SharedIdTest {
  private final InMemoryCluster cluster = InMemoryCluster.start(2);
  private final Checkpoints mailer = cluster.client("n1").checkpoints("mailer");
  private final Checkpoints shop = cluster.client("n2").checkpoints("shop");

  @BeforeEach
  void openOneIdTwice() {
    save(shop, "shop-1", 1, "old cart");
    cluster.split();
    save(mailer, "x", 1, "letters");
    cluster.advance(Duration.ofSeconds(1));
    save(shop, "x", 2, "new cart");
    cluster.heal();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static void save(Checkpoints series, String id, long round, String state) {
    series.open(id, Set.of("web"));
    series.submit(id, "web", round, state.getBytes(UTF_8));
  }

  private static List<String> listed(Checkpoints series) {
    return series.list().stream().map(one -> one.id() + " " + one.status()).toList();
  }

  @Test
  void bothSeriesListItAsConflicted() {
    assertEquals(List.of("x CONFLICTED"), listed(mailer));
    assertEquals(List.of("x CONFLICTED", "shop-1 COMPLETE"), listed(shop));
    assertEquals("shop-1", shop.latest().orElseThrow().id());
  }

  @Test
  void noSeriesGetsTheStateOfTheOther() {
    assertEquals(409, assertThrows(RefusedException.class, () -> shop.state("x", "web")).status());
  }

  @Test
  void theRemovalByOneSeriesLeavesTheOthersCheckpointWhole() {
    mailer.end("x");
    assertEquals(List.of(), listed(mailer));
    assertEquals("x", shop.latest().orElseThrow().id());
    assertEquals("new cart", new String(shop.state("x", "web"), UTF_8));
  }
}
