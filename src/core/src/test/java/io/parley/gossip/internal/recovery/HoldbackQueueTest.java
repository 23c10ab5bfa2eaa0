package io.parley.gossip.internal.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.PushMessage;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import java.util.List;
import org.junit.jupiter.api.Test;

class HoldbackQueueTest {
  private static final Origin ORIGIN = new Origin("a", 1);

  private final HoldbackQueue holdback = new HoldbackQueue();

  private static PushMessage push(long version, int bytes) {
    Entry entry =
        new Entry(
            new Stamp(ORIGIN, version, version),
            version - 1,
            "text/plain",
            new byte[Entry.SALT_BYTES],
            new byte[bytes]);
    return new PushMessage(
        ORIGIN, new Delta(ORIGIN, version - 1, version, List.of(entry), null), VersionVector.EMPTY);
  }

  @Test
  void i8ItHoldsSoManyPushesAndNoMore() {
    for (int i = 1; i <= 4096; i++) {
      assertTrue(holdback.add(push(i, 0), 0));
    }
    assertFalse(holdback.add(push(5000, 0), 0));
    assertEquals(1, holdback.take(push -> push.delta().to() == 7).size());
    assertTrue(holdback.add(push(5000, 0), 0));
  }

  @Test
  void i8ItHoldsSoManyBytesAndNoMore() {
    int held = 0;
    while (holdback.add(push(held + 1, 700_000), 0)) {
      held++;
    }
    assertEquals((16 << 20) / (700_000 + 1_000), held);
    assertEquals(held, holdback.take(push -> true).size());
    assertTrue(holdback.add(push(1, 700_000), 0));
  }

  @Test
  void itTellsHowLongAPusherWaits() {
    assertFalse(holdback.hasWaited("a", 1000, 0));
    holdback.add(push(1, 0), 1000);
    holdback.add(push(2, 0), 1500);
    assertFalse(holdback.hasWaited("b", 5000, 1000));
    assertFalse(holdback.hasWaited("a", 1999, 1000));
    assertTrue(holdback.hasWaited("a", 2000, 1000));
  }

  @Test
  void whatWaitsTooLongIsDropped() {
    holdback.add(push(1, 0), 5);
    holdback.expire(5 + LossRecovery.HOLD_MICROS);
    assertEquals(1, holdback.size());
    holdback.expire(6 + LossRecovery.HOLD_MICROS);
    assertEquals(0, holdback.size());
  }
}
