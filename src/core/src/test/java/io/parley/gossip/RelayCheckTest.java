package io.parley.gossip;

import static io.parley.gossip.SigningServer.connect;
import static io.parley.gossip.SigningServer.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.receive.RelayCheck;
import io.parley.head.Evidence;
import io.parley.head.Head;
import io.parley.head.HeadSignature.Role;
import io.parley.head.PrefixProof;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.merkle.Hash;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.PageEnd;
import io.parley.replica.Refusal;
import io.parley.replica.Store;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node b relays entries of a to c (I18). */
class RelayCheckTest {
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

  /** A page that continues a's log with other entries, and ends before b's copy does. */
  private PageMessage forged(int entries) {
    SigningServer copy = new SigningServer("a", a.server.store.copy(), 4);
    long from = copy.server.version();
    copy.append(entries, "forged");
    return page(copy.origin(), copy.server.store, from, from + entries);
  }

  private PageMessage page(Origin of, Store store, long from, long to) {
    Delta delta = new Delta(of, from, to, store.cells(of, from, to, 1000, Long.MAX_VALUE), null);
    return new PageMessage(
        b.origin(), VersionVector.EMPTY, null, List.of(delta), true, PageEnd.CLEAN);
  }

  /** Of five more entries, c gets the announcement and the head, but not the entries. */
  private void announce() {
    a.append(5, "true");
    run(1, a, b);
    repeatAnnouncement();
  }

  private void repeatAnnouncement() {
    a.server.round();
    a.heads.tick();
    a.server.take().stream()
        .filter(sent -> sent.to().equals("c"))
        .forEach(sent -> c.server.receive(sent.message()));
    c.server.take();
  }

  @Test
  void entriesThatContradictAHeadAreRefusedWithEvidence() {
    PageMessage forged = forged(5);
    announce();
    c.server.receive(forged);

    assertEquals(3, c.size(origin));
    Evidence evidence = c.heads.state().evidence().get(0);
    assertEquals(Evidence.Kind.RELAY, evidence.kind());
    assertEquals("b", evidence.peer());
    assertEquals(a.log(origin).latest().orElseThrow().root(), evidence.heads().get(0).root());
    assertEquals(Set.of("b"), c.server.gossip.forks().keySet());
    run(3, a, c);
    assertEquals(a.server.replica.digest(), c.server.replica.digest());
  }

  @Test
  void entriesThatEndBeforeTheHeadNeedAProofByTheWritersKey() {
    PageMessage forged = forged(4);
    Hash root =
        a.server
            .replica
            .state()
            .of(origin)
            .log()
            .appendAll(
                RelayCheck.entries(forged.deltas().get(0), 0).stream().map(Entry::leaf).toList())
            .root();
    Head invented =
        SigningServer.keys("a", 9).sign(new Head(origin, 7, root, List.of()), Role.WRITER, 0);
    announce();
    c.server.receive(forged);
    c.server.receive(
        new HeadMessage.Proofs(b.origin(), List.of(new PrefixProof(invented, 7, root, List.of()))),
        forged);
    assertEquals(3, c.size(origin));
    assertEquals(2, c.server.refused(Refusal.UNWITNESSED));

    PrefixProof proof =
        PrefixProof.of(b.log(origin).latest().orElseThrow(), 7, new MemoryTiles(b.server.store));
    c.server.receive(
        new HeadMessage.Proofs(b.origin(), List.of(proof)), page(origin, b.server.store, 3, 7));
    assertEquals(7, c.size(origin));
  }

  @Test
  void unprovedEntriesAreTakenIfNobodyDeliversProvedOnes() {
    announce();
    PageMessage page = page(origin, b.server.store, 3, 7);
    c.server.receive(page);
    assertEquals(3, c.size(origin));
    c.server.elapsed += RelayCheck.TIMEOUT_MICROS;
    repeatAnnouncement();
    c.server.receive(page);
    assertEquals(7, c.size(origin));
  }

  @Test
  void anHonestPeerProvesEveryPageOfACatchUp() {
    for (int i = 0; i < 30; i++) {
      a.append(1, "x".repeat(100_000));
    }
    announce();
    run(2, b, c);
    assertEquals(38, c.size(origin));
    assertEquals(0, c.server.refused(Refusal.UNWITNESSED));
  }

  @Test
  void aWriterNeverSignsEntriesThatAPeerAddsToItsLog() {
    // More often than a peer may force a new incarnation.
    for (int i = 0; i < 8; i++) {
      a.append(1, "own");
      Origin own = a.origin();
      long written = a.size(own);
      a.server.receive(forged(2));
      a.heads.tick();
      assertEquals(written, a.log(own).latestByWriter().orElseThrow().size());
    }
  }
}
