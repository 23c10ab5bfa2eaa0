package io.parley.gossip;

import static io.parley.gossip.SigningServer.connect;
import static io.parley.gossip.SigningServer.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.head.Evidence;
import io.parley.head.Head;
import io.parley.head.HeadSignature.Role;
import io.parley.local.MemoryStore;
import io.parley.merkle.Hash;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Heads of a log that is cut while c, which has cosigned its first three entries, is down. */
class CutHeadsTest {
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

  private void cutAt(int size) {
    a.append(size - 3, "more");
    run(1, a, b);
    b.append(1, "kept");
    a.keep(1);
    settle(a, b);
  }

  private void settle(SigningServer... nodes) {
    for (int i = 0; i < 12; i++) {
      run(1, nodes);
      List.of(nodes).forEach(SigningServer::clean);
    }
  }

  private void assertSignedAndIdle(long size, SigningServer... nodes) {
    settle(nodes);
    List<String> up = List.of(nodes).stream().map(node -> node.server.id).toList();
    for (SigningServer node : nodes) {
      assertEquals(512, node.first(origin));
      Head head = node.log(origin).latestByWriter().orElseThrow();
      assertEquals(size, head.size());
      assertEquals(2, head.witnesses().size());
      assertEquals(List.of(), node.heads.state().evidence());
      node.heads.tick();
      assertEquals(
          List.of(), node.server.take().stream().filter(sent -> up.contains(sent.to())).toList());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {512, 600})
  void aPeerThatJumpsWithdrawsNothingAndCosignsAgain(int size) {
    cutAt(size);
    c.server.elapsed = a.server.elapsed;
    assertSignedAndIdle(size, a, b, c);
    a.append(1, "later");
    assertSignedAndIdle(size + 1, a, b, c);
  }

  @ParameterizedTest
  @ValueSource(ints = {512, 600})
  void aNewNodeAcknowledgesAHeadThatItCannotCheckAndDoesNotKeepIt(int size) {
    cutAt(size);
    SigningServer d = new SigningServer("d", new MemoryStore(), 4);
    d.server.elapsed = a.server.elapsed;
    connect(a, b, d);
    assertSignedAndIdle(size, a, b, d);
    assertEquals(3, a.log(origin).essential().get(0).size());
    assertEquals(size, d.log(origin).heads().get(0).size());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 256, 550})
  void aForkIsStillFoundWhereAHeadOrATileShowsIt(int size) {
    cutAt(600);
    offerAnotherRoot(size);
    Evidence found = b.log(origin).evidence().get(0);
    assertEquals(Evidence.Kind.FORK, found.kind());
    assertEquals(size, found.size());
  }

  @Test
  void aHeadThatCannotBeCheckedIsNoFork() {
    cutAt(600);
    List<Head> before = b.log(origin).heads();
    offerAnotherRoot(7);
    assertEquals(List.of(), b.log(origin).evidence());
    assertEquals(before, b.log(origin).heads());
  }

  private void offerAnotherRoot(int size) {
    Head other =
        a.keys.sign(new Head(origin, size, Hash.sha256(new byte[1]), List.of()), Role.WRITER, 0);
    b.server.receive(new HeadMessage.Offer(origin, 1, 1, a.keys.publicKeys(), List.of(other)));
  }
}
