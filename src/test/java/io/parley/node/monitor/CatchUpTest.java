package io.parley.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Peer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CatchUpTest {
  private final CatchUp catchUp = new CatchUp();

  private static VersionVector at(long version) {
    return VersionVector.EMPTY.with(new Origin("n2", 1), version);
  }

  private static List<Peer> peer(Peer.State state, long version) {
    return List.of(
        new Peer("n2", "", state, true, true, 1, 1, at(version), null, Optional.empty()));
  }

  @Test
  void aNodeHasCaughtUpOnceItHasWhatWasThereAtItsStart() {
    assertEquals(90, catchUp.lacking(at(10), peer(Peer.State.LIVE, 100)));
    assertEquals(1, catchUp.lacking(at(99), peer(Peer.State.LIVE, 200)));
    assertEquals(0, catchUp.lacking(at(100), peer(Peer.State.LIVE, 300)));
    assertEquals(0, catchUp.lacking(at(100), peer(Peer.State.LIVE, 400)));
  }

  @Test
  void aPeerThatHasGoneIsNotWaitedFor() {
    assertEquals(90, catchUp.lacking(at(10), peer(Peer.State.LIVE, 100)));
    assertEquals(0, catchUp.lacking(at(10), peer(Peer.State.STALE, 100)));
    assertEquals(90, catchUp.lacking(at(10), peer(Peer.State.LIVE, 100)), "until it is back");
  }
}
