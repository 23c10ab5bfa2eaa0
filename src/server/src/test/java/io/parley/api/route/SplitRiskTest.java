package io.parley.api.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.VersionVector;
import io.parley.gossip.Peer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitRiskTest {
  private static Peer peer(String node, Peer.State state, boolean expected) {
    return new Peer(
        node, "", state, false, expected, -1, 0, VersionVector.EMPTY, null, Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({
    "PATCH, streams/a, POLICY",
    "DELETE, streams/a.*, POLICY",
    "PUT, users/ann, ACCESS",
    "DELETE, users/ann, ACCESS",
    "DELETE, tokens, ACCESS",
    "DELETE, tokens/t1, ACCESS",
    "DELETE, counters/c,",
    "PUT, groups/g, GROUP",
    "GET, streams/a,",
    "POST, streams/a/entries,",
    "POST, tokens,",
    "POST, counters/c/increments,",
    "PUT, groups/g/members/m,"
  })
  void onlySomeChangesHaveARisk(String method, String path, SplitRisk risk) {
    assertEquals(
        Optional.ofNullable(risk),
        Routes.of(method, "/parley", "/parley/api/v1/" + path).splitRisk());
  }

  @Test
  void livePeersRemovedPeersAndStrangersCauseNoWarning() {
    List<Peer> peers =
        List.of(
            peer("n2", Peer.State.LIVE, true),
            peer("n3", Peer.State.REMOVED, true),
            peer("n4", Peer.State.STALE, false));
    assertEquals(Optional.empty(), SplitRisk.ACCESS.warning(peers));
  }

  @Test
  void aWarningNamesTheFirstPeersThatAreNotReached() {
    List<Peer> peers =
        IntStream.rangeClosed(2, 8).mapToObj(i -> peer("n" + i, Peer.State.STALE, true)).toList();
    String message = SplitRisk.ACCESS.warning(peers).orElseThrow().message();
    assertTrue(message.contains("reach n2, n3, n4, n5, n6 and 2 more. Until"), message);
  }
}
