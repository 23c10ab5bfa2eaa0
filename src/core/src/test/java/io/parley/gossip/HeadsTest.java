package io.parley.gossip;

import static io.parley.gossip.SigningServer.connect;
import static io.parley.gossip.SigningServer.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.gossip.internal.head.HeadSigner;
import io.parley.head.Evidence;
import io.parley.head.Head;
import io.parley.head.HeadSignature.Role;
import io.parley.head.PrefixProof;
import io.parley.head.SignedLog;
import io.parley.local.MemoryStore;
import io.parley.replica.Digest;
import io.parley.tlog.Policy;
import io.parley.tlog.SigningKey;
import io.parley.tlog.VerificationException;
import io.parley.tlog.VerifierKey;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeadsTest {
  private final SigningServer a = new SigningServer("a", new MemoryStore(), 1);
  private final SigningServer b = new SigningServer("b", new MemoryStore(), 2);
  private final SigningServer c = new SigningServer("c", new MemoryStore(), 3);
  private final Origin origin = a.origin();

  @BeforeEach
  void signThreeEntries() {
    connect(a, b, c);
    run(1, a, b, c);
    a.append(3, "common");
    run(2, a, b, c);
  }

  @Test
  void oneTickGivesEveryNodeACosignedHeadAndChangesNoVersion() {
    a.append(1, "more");
    Digest before = a.server.replica.digest();
    run(1, a, b, c);
    for (SigningServer node : List.of(a, b, c)) {
      Head head = node.log(origin).covering(3).orElseThrow();
      assertEquals(4, Policy.of(a.keys.publicKeys().log()).verify(head.note()).head().size());
      assertEquals(List.of("parley/witness/b", "parley/witness/c"), head.witnesses());
      assertEquals(before, node.server.replica.digest());
    }
  }

  @Test
  void earlierEntriesKeepTheCosignatureOfAPeerThatIsDown() {
    for (int i = 0; i < 2 * SignedLog.MAX_HEADS; i++) {
      a.append(1, "more");
      run(1, a, b);
    }
    SignedLog stored = SignedLog.decode(a.log(origin).encode());
    assertEquals(2, stored.heads().size());
    assertEquals(2, stored.covering(2).orElseThrow().witnesses().size());
    assertEquals(1, stored.covering(3).orElseThrow().witnesses().size());
  }

  @Test
  void custodiansSignTheTailOfALostNodeOnceItIsRemoved() {
    a.append(1, "tail");
    Server.settle(List.of(a.server, b.server, c.server));
    run(2 * HeadSigner.CUSTODY_TICKS, b, c);
    assertEquals(3, b.log(origin).size());

    b.server.gossip.remove("a");
    c.server.gossip.remove("a");
    run(2, b, c);
    Head tail = c.log(origin).covering(3).orElseThrow();
    assertEquals("CUSTODIAN b", tail.signature().toString());
    assertThrows(
        VerificationException.class,
        () -> Policy.of(a.keys.publicKeys().log()).verify(tail.note()));
    assertTrue(c.log(origin).covering(2).orElseThrow().isSignedByWriter());
  }

  @Test
  void aWriterSignsTheLastEntriesOfAnIncarnationThatHasEnded() {
    a.append(1, "last");
    a.server.turn(batch -> batch.startIncarnation(77));
    run(1, a, b, c);
    assertEquals(4, c.log(origin).latestByWriter().orElseThrow().size());
  }

  @Test
  void aPeerCannotSignAsTheWriterOrAsCustodianOfALiveLog() {
    a.append(1, "more");
    Server.settle(List.of(a.server, b.server, c.server));
    Head head = new Head(origin, 4, a.server.replica.state().of(origin).log().root(), List.of());
    List<Head> forged =
        List.of(
            SigningServer.keys("a", 9).sign(head, Role.WRITER, 0),
            b.keys.sign(head, Role.CUSTODIAN, 0));
    c.server.receive(new HeadMessage.Offer(b.origin(), 1, 1, b.keys.publicKeys(), forged));
    assertEquals(3, c.log(origin).size());
  }

  @Test
  void onlyAValidOutsideCosignatureIsKeptAndReplicated() {
    SigningKey witness = SigningKey.fromSeed(new byte[32]);
    VerifierKey key =
        new VerifierKey("example.org/w", VerifierKey.Type.COSIGNATURE, witness.publicKey());
    Head head = a.log(origin).latest().orElseThrow();
    a.heads.cosigned(head, key, witness.cosign("other\n", 1));
    assertEquals(head, a.log(origin).latest().orElseThrow());
    a.heads.cosigned(head, key, witness.cosign(head.text(), 1));
    run(1, a, b, c);
    assertTrue(c.log(origin).latest().orElseThrow().isSignedBy(key));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5, 300})
  void bothSidesOfAForkKeepBothHeadsWithAProof(int entries) {
    SigningServer restored = new SigningServer("a", a.server.store.copy(), 4);
    a.append(5, "first");
    run(2, a, b, c);
    restored.server.elapsed = a.server.elapsed;
    restored.append(entries, "second");
    run(3, restored);
    connect(restored, b, c);
    run(4, restored, b, c);

    for (SigningServer node : List.of(restored, b, c)) {
      Evidence evidence = SignedLog.decode(node.log(origin).encode()).evidence().get(0);
      Head smaller = evidence.heads().get(0);
      assertEquals(Evidence.Kind.FORK, evidence.kind());
      assertEquals(3 + Math.min(5, entries), smaller.size());
      assertNotEquals(smaller.root(), evidence.foundRoot());
      assertTrue(
          new PrefixProof(
                  evidence.heads().get(1), smaller.size(), evidence.foundRoot(), evidence.proof())
              .isValid());
      assertEquals(node == restored ? 3 + entries : 8, node.log(origin).size());
    }
  }
}
