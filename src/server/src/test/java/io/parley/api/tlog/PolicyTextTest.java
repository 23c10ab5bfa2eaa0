package io.parley.api.tlog;

import static io.parley.api.tlog.SigningNode.assertRefused;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.gossip.Peer;
import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.head.NodeKeys;
import io.parley.node.head.WitnessStatus;
import io.parley.tlog.VerificationException;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyTextTest {
  private final SigningNode node = new SigningNode();

  private boolean accepts(String quorum, Head head) {
    try {
      return node.policy(quorum).verify(head.note()).head().root().equals(head.root());
    } catch (VerificationException e) {
      return false;
    }
  }

  @Test
  void byDefaultWriterAndWitnessesAreAMajority() {
    assertFalse(accepts(null, node.head(5, "n1")));
    assertTrue(accepts(null, node.head(5, "n1", "n3")));
    node.peers.put("n4", Peer.State.STALE);
    assertFalse(accepts(null, node.head(5, "n1", "n3")));
    assertTrue(accepts(null, node.head(5, "n1", "n2", "n3")));
    node.peers.clear();
    assertTrue(accepts(null, node.head(5, "n1")));
  }

  @Test
  void aWriterIsNotItsOwnWitness() {
    assertFalse(accepts(null, node.head(5, "n1", "n1")));
  }

  @Test
  void missingKeysAreNamedAndDoNotLowerTheQuorum() {
    node.keys.subList(1, 3).clear();
    assertTrue(PolicyText.of(node, null).contains("Missing: n2"));
    assertFalse(accepts(null, node.head(5, "n1")));
    node.peers.put("n4", Peer.State.LIVE);
    assertRefused("not-signed", "needs 2 witnesses", () -> node.policy(null));
  }

  @Test
  void aWitnessWithTwoKeysCountsOnce() {
    NodeKeys changed = SigningNode.keysOf("n2", 1);
    node.keys.add(changed.publicKeys());
    assertTrue(accepts("1", node.head(5, "n1", "n2")));
    assertTrue(accepts("1", changed.sign(node.head(5, "n1"), HeadSignature.Role.PEER, 1)));
    assertFalse(accepts("2", changed.sign(node.head(5, "n1", "n2"), HeadSignature.Role.PEER, 1)));
  }

  @Test
  void aRemovedNodeIsNoWitnessAndAnOutsideOneIs() {
    node.peers.put("n3", Peer.State.REMOVED);
    assertFalse(accepts("1", node.head(5, "n1", "n3")));
    node.outside.add(
        new WitnessStatus(
            SigningNode.keysOf("notary", 0).publicKeys().witness(),
            URI.create("https://notary.invalid"),
            null,
            null,
            0));
    assertTrue(accepts("2", node.head(5, "n1", "n2", "notary")));
  }

  @Test
  void logsThatNoNodeKeyCoversGetTheirExactKeys() {
    node.publish(node.head(5, "n1"));
    assertFalse(PolicyText.of(node, null).contains(node.origin.toString()));
    node.keys.remove(0);
    node.publish(node.head(5, "n1"), node.head(9, "n2"));
    assertTrue(accepts("none", node.head(5, "n1")));
    assertTrue(accepts("0", node.head(9, "n2")));
    assertFalse(accepts("0", node.head(9, "n3")));
    assertTrue(PolicyText.of(node, null).contains("# Custodian n2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"4", "-1", "most", "99999999999"})
  void anImpossibleQuorumIsRefused(String quorum) {
    assertRefused("invalid-request", "3 known witnesses", () -> node.policy(quorum));
  }
}
