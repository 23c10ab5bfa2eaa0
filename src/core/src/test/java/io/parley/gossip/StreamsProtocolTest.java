package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.cluster.MissingWrites;
import io.parley.gossip.internal.cluster.Stability;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Stable writes and lost writes. */
class StreamsProtocolTest {

  private final List<Server> group = Server.group(3);
  private final Server a = group.get(0);
  private final Server b = group.get(1);
  private final Server c = group.get(2);

  private static void rounds(Server... reachable) {
    for (int i = 0; i < MissingWrites.GRACE_ROUNDS + 2; i++) {
      Server.round(List.of(reachable));
    }
  }

  private boolean firstWriteOfCIsLost() {
    return a.gossip.lostWrites().isLost(c.replica.state().current(), 0, 1);
  }

  @Test
  void stabilityAdvancesAlthoughEveryReportIsAhead() {
    Stability stability = new Stability(() -> 0);
    Origin origin = new Origin("b", 1);
    for (int i = 1; i <= 30; i++) {
      VersionVector here = VersionVector.EMPTY.with(origin, i);
      stability.reported("b", here.with(origin, i + 3), here);
      stability.round(List.of("b"), here);
    }
    assertEquals(28, stability.stable().get(origin));
  }

  @Test
  void aWriteIsStableOnceEveryRegisteredPeerHasIt() {
    a.append();
    rounds(a, b);
    assertEquals(VersionVector.EMPTY, a.gossip.status().stable());
    rounds(a, b, c);
    assertEquals(a.replica.state().version(), a.gossip.status().stable());
    a.gossip.register("absent");
    rounds(a, b, c);
    assertEquals(VersionVector.EMPTY, a.gossip.status().stable());
  }

  @Test
  void aWriteIsLostOnceItsOnlyHolderIsRemovedAndStaysSoDuringASplit() {
    c.append();
    assertFalse(firstWriteOfCIsLost());
    rounds(a, b);
    assertFalse(firstWriteOfCIsLost());
    a.gossip.remove(c.id);
    rounds(a, b);
    assertTrue(firstWriteOfCIsLost());
    a.gossip.peerDown(b.id);
    rounds(a);
    assertTrue(firstWriteOfCIsLost());
  }

  @Test
  void aLateDigestDoesNotProveALoss() {
    b.round();
    Message late = b.take(DigestMessage.class).get(0);
    c.append();
    Server.settle(List.of(b, c));
    a.gossip.remove(c.id);
    for (int i = 0; i < 3; i++) {
      assertFalse(firstWriteOfCIsLost());
      a.receive(late);
      rounds(a);
    }
    assertFalse(firstWriteOfCIsLost());
  }
}
