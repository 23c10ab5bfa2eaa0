package io.parley.client;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.testing.LoopbackCluster;
import io.parley.it.Tier;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A processor whose user gets a missing right while it runs. */
@Tag(Tier.FULL)
class ProcessorRightsTest {
  @Test
  void aPartitionThatLackedARightStartsAgain() throws Exception {
    try (LoopbackCluster cluster = new LoopbackCluster();
        Parley parley = Parley.at(URI.create(cluster.url("n1"))).login("a", "b").connect()) {
      cluster.otherwise(
          exchange -> {
            if (exchange.getRequestURI().getPath().contains("/partitions/")) {
              LoopbackCluster.problem(403, "forbidden", "no right").handle(exchange);
            } else {
              cluster.serve(exchange);
            }
          });
      try (Processor processor =
          parley
              .processor("g")
              .partitions(1)
              .lease(Duration.ofSeconds(2))
              .start((entry, partition) -> {})) {
        eventually(
            "stopped", () -> assertTrue(processor.problems().toString().contains("no right")));
        cluster.otherwise(cluster::serve);
        eventually("running", () -> assertTrue(processor.partitions().contains(0)));
      }
    }
  }
}
