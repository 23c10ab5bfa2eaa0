package io.parley.client.testing;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Processor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an application learns when two sides of a split have made the same change. */
@Timeout(120)
class SplitWarningsTest {
  private final InMemoryCluster cluster = InMemoryCluster.start(2);

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Processor start(String node, String stream, int partitions, RecordingListener listener) {
    return cluster
        .client(node)
        .processor("g")
        .streams(stream)
        .partitions(partitions)
        .listener(listener)
        .start((entry, partition) -> {});
  }

  @ParameterizedTest
  @CsvSource({"orders, 2, streams", "usage, 1, partitions"})
  void aProcessorEndsIfItsGroupLosesToOneThatReadsOtherwise(
      String stream, int partitions, String setting) {
    RecordingListener winner = new RecordingListener();
    RecordingListener loser = new RecordingListener();
    cluster.split();
    try (Processor first = start("n1", "usage", 2, winner)) {
      cluster.advance(Duration.ofSeconds(1));
      var _ = start("n2", stream, partitions, loser);
      cluster.heal();
      eventually("the later one ends", () -> assertFalse(loser.failures.isEmpty()));
      String message = loser.failures.get(0).getMessage();
      assertTrue(message.contains("has the " + setting), message);
      first.awaitCaughtUp(ProcessorsContract.WAIT);
      assertEquals(List.of(), winner.failures);
    }
  }
}
