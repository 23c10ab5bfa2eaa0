package io.parley.node.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.VersionVector;
import io.parley.gossip.ClockStatus;
import io.parley.gossip.GossipStatistics;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.NodeReport;
import io.parley.gossip.Peer;
import io.parley.merkle.Hash;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReportsTest {
  private static Peer peer(String id, Peer.State state, boolean embedded) {
    var report =
        new NodeReport("2", 1, "", 0, 0, Hash.sha256(new byte[0]), 0, 2, null, false, embedded);
    return new Peer(
        id, "", state, true, true, 1, 1, VersionVector.empty(), null, Optional.of(report));
  }

  private static Reports of(Peer... peers) {
    return new Reports(
        new GossipStatus(
            true,
            new GossipStatistics(0, 0, 0, 0, 0, 0, 0, Map.of()),
            List.of(peers),
            List.of(),
            Map.of(),
            Set.of(),
            new ClockStatus(0, false, OptionalLong.empty())),
        () -> 1);
  }

  @Test
  void onlyReachableServersTakeTurns() {
    Peer embedded = peer("n1", Peer.State.LIVE, true);
    Reports away = of(embedded, peer("n2", Peer.State.STALE, false));
    assertEquals(0, away.rank("n3"));
    assertFalse(away.hasLiveServer());

    Reports back = of(embedded, peer("n2", Peer.State.LIVE, false));
    assertEquals(1, back.rank("n3"));
    assertTrue(back.hasLiveServer());
  }
}
