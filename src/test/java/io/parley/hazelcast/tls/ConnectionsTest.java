package io.parley.hazelcast.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConnectionsTest {
  @Test
  void ofManyConnectionsWithANodeTheOldestAndTheNewestCount() {
    assertEquals(List.of(), Connections.few(List.of()));
    assertEquals(List.of(1), Connections.few(List.of(1)));
    assertEquals(List.of(1, 2, 3), Connections.few(List.of(1, 2, 3)));
    assertEquals(List.of(1, 3, 4), Connections.few(List.of(1, 2, 3, 4)));
    assertEquals(
        List.of(0, 4998, 4999), Connections.few(IntStream.range(0, 5000).boxed().toList()));
  }
}
