package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.gossip.internal.send.PageOffers;
import io.parley.local.MemoryStore;
import io.parley.replica.Delta;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Digests of many origins, and nodes that have no version in common. */
class ProtocolTest {
  private static final int INCARNATIONS = 100;

  private final List<Server> group = Server.group(3);
  private final Server a = group.get(0);
  private final Server b = group.get(1);
  private final Server c = group.get(2);

  /** Starts the given number of incarnations and writes in each. */
  private static void write(Server server, int incarnations) {
    for (int i = 0; i < incarnations; i++) {
      long incarnation = i;
      server.turn(
          batch -> {
            batch.startIncarnation(incarnation);
            batch.append("text/plain", new byte[1]);
            batch.increment("c", 1);
          });
    }
  }

  /** Node a has lost its database many times. */
  private void grow() {
    write(a, INCARNATIONS);
    Server.settle(group);
    Server.round(group);
    Server.round(group);
    assertEquals(INCARNATIONS, c.replica.state().origins().size());
  }

  /** Runs a round on each node and returns the kinds of the resulting messages. */
  private List<Class<?>> kindsOfARound() {
    List<Class<?>> kinds = new ArrayList<>();
    group.forEach(server -> server.elapsed += LossRecovery.LOST_MICROS);
    group.forEach(Server::round);
    for (boolean busy = true; busy; ) {
      busy = false;
      for (Server from : group) {
        for (Server.Sent sent : from.take()) {
          kinds.add(sent.message().getClass());
          group.get(sent.to().charAt(1) - '0').receive(sent.message());
          busy = true;
        }
      }
    }
    return kinds;
  }

  @Test
  void equalReplicasOfManyOriginsExchangeDigestsInBriefAlone() {
    grow();
    List<Class<?>> kinds = kindsOfARound();
    assertEquals(6, kinds.size(), "one to each peer");
    assertEquals(List.of(BriefMessage.class), kinds.stream().distinct().toList());
    for (Server server : group) {
      for (Peer peer : server.gossip.peers()) {
        assertEquals(server.replica.state().version(), peer.known());
      }
    }
  }

  @Test
  void whatANodeSaysOfItselfReachesItsPeersInFullAndInBrief() {
    for (String release : List.of("in full", "in brief")) {
      NodeReport report = new NodeReport(release, 1, "", 2, 3, a.replica.digest().stateDigest());
      a.gossip.report(report);
      Server.round(group);
      for (Server server : List.of(b, c)) {
        Peer peer = server.gossip.peers().get(0);
        assertEquals("n0", peer.node());
        assertEquals(Optional.of(report), peer.report());
      }
      grow();
    }
  }

  @Test
  void whatAPushHasLostIsFoundInBriefWithAsManyMessagesAsInFull() {
    grow();
    b.append();
    Server.settle(group); // a new origin is sent in full, once
    Server.round(group);
    a.append();
    b.append();
    group.forEach(Server::take);
    List<Class<?>> kinds = kindsOfARound();
    assertFalse(kinds.contains(DigestMessage.class), () -> "got " + kinds);
    assertEquals(a.replica.digest(), b.replica.digest());
    assertEquals(a.replica.digest(), c.replica.digest());
  }

  @Test
  void whatDiffersAmongOriginsThatAreNotListedIsFetchedInTheSameRound() {
    grow();
    MemoryStore older = c.store.copy();
    write(b, 20);
    Server.settle(group);
    Server.round(group);
    // The node has lost its latest data. The others have not noticed the restart.
    Server again = new Server("n2", older, 9);
    List<Server> now = List.of(a, b, again);
    Server.connect(now);
    Server.join(now);
    Server.round(now);
    assertEquals(a.replica.digest(), again.replica.digest());
  }

  @Test
  void i6AForkAmongManyOriginsIsFoundAndNothingGoesRoundForEver() {
    grow();
    MemoryStore older = a.store.copy();
    a.append();
    Server.settle(group);
    Server alone = new Server("n0", older, 7);
    for (int i = 0; i < 5; i++) {
      Server.round(List.of(alone));
    }
    Origin forked = alone.replica.state().current();
    alone.turn(batch -> batch.append("text/plain", new byte[] {2}));
    alone.take();
    write(b, 20);
    List<Server> now = List.of(alone, b, c);
    Server.connect(now);
    for (int i = 0; i < 4; i++) {
      b.append();
      b.take();
      Server.round(now);
    }
    assertNotEquals(forked, alone.replica.state().current());
    for (Server other : List.of(b, c)) {
      assertEquals(forked, alone.gossip.forks().get(other.id).get(0).origin());
      assertEquals(forked, other.gossip.forks().get("n0").get(0).origin());
    }
    assertEquals(b.replica.state().entries(), c.replica.state().entries());
  }

  @Test
  void i10APushNamesOnlyTheCausesThatAreNewSinceTheLastOne() {
    grow();
    b.append();
    Server.settle(group);
    a.append();
    PushMessage cause = a.take(PushMessage.class).get(0);
    b.receive(cause);
    b.append();
    PushMessage first = b.take(PushMessage.class).get(0);
    b.append();
    PushMessage second = b.take(PushMessage.class).get(0);
    assertEquals(List.of(1, 0), List.of(first.seen().size(), second.seen().size()));

    c.receive(second, first.followedBy(second, Long.MAX_VALUE).orElseThrow());
    assertEquals(2, c.gossip.statistics().held());
    c.receive(cause);
    assertEquals(b.replica.digest(), c.replica.digest());
  }

  @Test
  void i10APageForABriefDigestOfAnEarlierProcessIsNotApplied() {
    grow();
    b.append();
    Delta delta = b.take(PushMessage.class).get(0).delta();
    Message page =
        new PageMessage(
            delta.origin(), VersionVector.EMPTY, c.replica.digest().root(), List.of(delta), false);
    Server wiped = new Server("n2", new MemoryStore(), 9);
    Server.connect(List.of(b, wiped));

    wiped.receive(page);
    c.receive(page);

    assertEquals(0, wiped.replica.state().entries());
    assertEquals(b.replica.digest(), c.replica.digest());
  }

  @Test
  void aPeerThatOffersAndNeverSendsCannotStarveANode() {
    List<String> asked = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      c.elapsed += LossRecovery.LOST_MICROS;
      c.receive(
          PageOffers.from(a.replica.state().current()),
          PageOffers.from(b.replica.state().current()));
      c.take().stream()
          .filter(sent -> ((DigestMessage) sent.message()).want() == DigestMessage.Want.ALL)
          .forEach(sent -> asked.add(sent.to()));
    }
    assertEquals(List.of("n0", "n0", "n1"), asked);
  }
}
