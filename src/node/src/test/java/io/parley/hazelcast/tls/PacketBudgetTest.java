package io.parley.hazelcast.tls;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.internal.nio.Packet;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PacketBudgetTest {
  private static final int LARGE = 10_000;

  private long nanos;
  private final PacketBudget budget = new PacketBudget(10 * LARGE, () -> nanos);

  /** All alike. */
  private static Packet packet(int bytes) {
    return new Packet(new byte[bytes]);
  }

  private List<Packet> fill(String connection) {
    List<Packet> taken = new ArrayList<>();
    for (Packet next = packet(LARGE); budget.admit(next, connection); next = packet(LARGE)) {
      taken.add(next);
    }
    return taken;
  }

  @Test
  void oneConnectionLeavesRoomForAnother() {
    List<Packet> loud = fill("loud");
    assertTrue(loud.size() == 5, () -> loud.size() + " packets");
    assertTrue(budget.admit(packet(100), "loud"), "a heartbeat");
    assertTrue(fill("other").size() == 5);
    assertFalse(budget.admit(packet(LARGE), "third"));

    budget.read(loud.get(0));
    budget.read(loud.get(0));
    assertTrue(fill("third").size() == 1);
  }

  @Test
  void whatNobodyReadsIsForgottenInTheEnd() {
    assertTrue(fill("loud").size() == 5);
    nanos += TimeUnit.SECONDS.toNanos(19);
    assertTrue(fill("loud").isEmpty());
    nanos += TimeUnit.SECONDS.toNanos(2);
    assertTrue(fill("loud").size() == 5);
  }
}
