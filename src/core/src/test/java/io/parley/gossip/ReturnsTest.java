package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.local.MemoryStore;
import io.parley.replica.Digest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The return of a removed node. The last test simulates it on a network that loses messages. */
@NullMarked
class ReturnsTest {
  private static final int ROUNDS = 12;

  private final List<Server> all = Server.group(3);
  private final Server a = all.get(0);
  private final Server b = all.get(1);
  private final Server gone = all.get(2);
  private final List<Server> rest = List.of(a, b);

  private static void run(List<Server> group) {
    for (int i = 0; i < ROUNDS; i++) {
      Server.round(group);
    }
  }

  private static void addAgain(Server at, Server peer) {
    at.gossip.register(peer.id);
    at.gossip.screen(peer.id);
  }

  private static void assertSameData(List<Server> group) {
    group.forEach(Server::append);
    run(group);
    group.forEach(one -> assertEquals(group.get(0).replica.digest(), one.replica.digest(), one.id));
    group.forEach(one -> assertTrue(one.gossip.writable(), one.id));
    group.forEach(one -> assertEquals(Set.of(), one.gossip.screened(), one.id));
  }

  private Origin removeWithUnsentWrite() {
    gone.append();
    gone.take();
    rest.forEach(one -> one.gossip.remove(gone.id));
    return gone.replica.state().current();
  }

  @Test
  void aNodeWithUnsentWritesIsRefusedAndLeftIntact() {
    Origin origin = removeWithUnsentWrite();
    Digest before = gone.replica.digest();
    rest.forEach(one -> addAgain(one, gone));
    run(all);
    a.append();
    run(all);
    for (Server one : rest) {
      assertEquals(0, one.replica.state().version(origin));
      assertEquals(1, one.peer(gone).admission().unsent());
      assertTrue(gone.peer(one).admission().refusesThisNode());
    }
    assertEquals(before, gone.replica.digest());
    assertFalse(gone.gossip.writable(), "its further writes would be lost too");
  }

  @Test
  void aDrainedNodeReturns() {
    gone.append();
    run(all);
    rest.forEach(one -> one.gossip.remove(gone.id));
    a.append();
    run(all);
    assertFalse(gone.gossip.writable());
    rest.forEach(one -> addAgain(one, gone));
    run(all);
    assertSameData(all);
  }

  @Test
  void aRefusedNodeReturnsWithAnEmptyDatabase() {
    Origin origin = removeWithUnsentWrite();
    rest.forEach(one -> addAgain(one, gone));
    run(all);
    List<Server> next = List.of(a, b, new Server(gone.id, new MemoryStore(), 9));
    Server.connect(next);
    run(next);
    assertSameData(next);
    assertEquals(0, a.replica.state().version(origin));
  }

  @Test
  void aBusyNodeReturnsIfAnotherPeerPassesItsWritesOn() {
    a.gossip.remove(gone.id);
    addAgain(a, gone);
    for (int i = 0; i < ROUNDS; i++) {
      gone.append();
      Server.round(all);
    }
    assertEquals(Set.of(), a.gossip.screened());
    assertSameData(all);
  }

  @Test
  void nodesThatScreenEachOtherMeet() {
    List<Server> pair = Server.group(2);
    addAgain(pair.get(0), pair.get(1));
    addAgain(pair.get(1), pair.get(0));
    run(pair);
    assertSameData(pair);
  }

  @Test
  void aNodeWithAShortenedDigestReturns() {
    for (int i = 0; i < 12; i++) {
      gone.gossip.duplicate(true);
      gone.gossip.duplicate(false);
      Server.join(all);
      gone.append();
      Server.settle(all);
    }
    assertTrue(gone.replica.digest().size() > 10);
    rest.forEach(one -> one.gossip.remove(gone.id));
    run(all);
    a.append();
    Server.settle(rest);
    rest.forEach(one -> addAgain(one, gone));
    run(all);
    assertSameData(all);
  }

  @Test
  void aPeerCannotCutOffANodeThatThisOneHasMet() {
    a.receive(new RemovalMessage(b.replica.state().current(), List.of(gone.id)));
    assertEquals(Set.of(), a.gossip.screened());
  }

  @Test
  void unsentWritesNeverArriveAndAnyOtherNodeReturns() {
    for (int seed = 0; seed < Integer.getInteger("returns.seeds", 60); seed++) {
      try {
        simulate(new Random(seed));
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  /** A node is removed, another joins, and the first is added again at random times. */
  private static void simulate(Random random) {
    List<Server> old = Server.group(2 + random.nextInt(3));
    old.forEach(Server::append);
    run(old);
    Server removed = old.remove(random.nextInt(old.size()));
    Origin origin = removed.replica.state().current();
    long sent = removed.version();
    boolean unsent = random.nextBoolean();
    if (unsent) {
      removed.append();
      removed.take();
    }
    old.forEach(one -> one.gossip.remove(removed.id));
    List<Server> running = new ArrayList<>(old);
    // The new node learns of the removal from its peers, or the removed node has learned of it.
    boolean keepsRunning = random.nextBoolean();
    if (keepsRunning) {
      running.add(removed);
      run(running);
    } else {
      old.forEach(one -> one.gossip.peerDown(removed.id));
    }
    Server late = new Server("late", new MemoryStore(), random.nextLong());
    for (Server one : running) {
      one.meets(late);
      late.meets(one);
    }
    running.add(late);
    run(running);
    if (!keepsRunning) {
      running.add(removed);
      Server.connect(running);
    }
    List<Server> toAdd = new ArrayList<>(old);
    for (int i = 0; i < 30; i++) {
      if (!toAdd.isEmpty() && random.nextInt(4) == 0) {
        addAgain(toAdd.remove(0), removed);
      }
      old.get(random.nextInt(old.size())).append();
      lossyRound(running, random);
    }
    toAdd.forEach(one -> addAgain(one, removed));
    run(running);
    if (unsent) {
      running.remove(removed);
      running.forEach(one -> assertEquals(sent, one.replica.state().version(origin), one.id));
      assertEquals(sent + 1, removed.replica.state().version(origin));
      assertEquals(old.get(0).replica.digest(), late.replica.digest());
    } else {
      assertSameData(running);
    }
  }

  private static void lossyRound(List<Server> group, Random random) {
    for (Server one : group) {
      one.elapsed += LossRecovery.LOST_MICROS;
      one.round();
    }
    for (int hop = 0; hop < 4; hop++) {
      List<Server.Sent> sent = new ArrayList<>();
      group.forEach(one -> sent.addAll(one.take()));
      Collections.shuffle(sent, random);
      for (Server.Sent one : sent) {
        group.stream()
            .filter(to -> to.id.equals(one.to()) && random.nextInt(4) > 0)
            .forEach(to -> to.receive(one.message()));
      }
    }
  }
}
