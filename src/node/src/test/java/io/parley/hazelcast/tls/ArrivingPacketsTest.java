package io.parley.hazelcast.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArrivingPacketsTest {
  private static final int LARGE = 1_000_000;

  private final List<String> closed = new ArrayList<>();
  private final ArrivingPackets<String> arriving =
      new ArrivingPackets<>(10 * LARGE, one -> one.split(" ", -1)[0], closed::add);

  @Test
  void whoBeginsManyPacketsAndEndsNoneLosesHisOwnConnections() {
    arriving.begins("honest 1", LARGE);
    for (int i = 0; i < 12; i++) {
      arriving.begins("loud " + i, LARGE);
    }
    assertEquals(List.of("loud 0", "loud 1", "loud 2"), closed);
  }

  @Test
  void whatHasArrivedMakesRoom() {
    for (int i = 0; i < 100; i++) {
      arriving.begins("busy", LARGE);
      arriving.ends("busy");
      arriving.ends("busy");
      arriving.begins("small " + i, ArrivingPackets.SMALL);
    }
    assertEquals(List.of(), closed);
  }
}
