package io.parley.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class TruncationsTest {
  @Test
  void onlyAnOffsetAfterRecordsAndWithoutAnEpochGetsAWarning() {
    Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
    committed.put(new TopicPartition("in", 0), new OffsetAndMetadata(0));
    committed.put(new TopicPartition("in", 1), new OffsetAndMetadata(1000, Optional.of(3), ""));
    assertEquals(Optional.empty(), Truncations.warning(committed));

    committed.put(new TopicPartition("in", 2), new OffsetAndMetadata(1000));
    String warning = Truncations.warning(committed).orElseThrow();
    assertTrue(warning.contains("has cut in-2 back"), warning);
  }
}
