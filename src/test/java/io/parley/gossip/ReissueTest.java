package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.replica.ArchiveCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.Feed;
import io.parley.replica.Identity;
import io.parley.replica.LostWrites;
import io.parley.replica.NewEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** What peers and consumers see when a node that signs restamps its entries. */
@NullMarked
class ReissueTest {
  private static final long DAY = TimeUnit.DAYS.toMicros(1);

  private final SigningServer signing = new SigningServer("a", new MemoryStore(), 1);
  private final Server owner = signing.server;
  private final Server peer = new Server("b", new MemoryStore(), 2);
  private final List<Server> both = List.of(owner, peer);
  private final Origin old = signing.origin();

  private void join() {
    Server.connect(both);
    Server.join(both);
  }

  private void restamp() {
    owner.take();
    List<Set<String>> silent = new ArrayList<>();
    owner.beginRestamping(silent);
    Server.settle(both);
    assertEquals(List.of(Set.of()), silent);
    owner.restamp();
    assertNotEquals(old, signing.origin());
  }

  private void converge(Runnable afterEachMessage) {
    for (int round = 0; round < 30; round++) {
      both.forEach(server -> server.elapsed += LossRecovery.LOST_MICROS);
      both.forEach(Server::round);
      while (!owner.outbox.isEmpty() || !peer.outbox.isEmpty()) {
        peer.take().forEach(sent -> owner.receive(sent.message()));
        for (Server.Sent sent : owner.take()) {
          peer.receive(sent.message());
          afterEachMessage.run();
        }
      }
    }
    assertEquals(owner.replica.digest(), peer.replica.digest());
    both.forEach(server -> assertEquals(Map.of(), server.gossip.forks()));
  }

  private static Feed read(Server server, VersionVector after, int max) {
    return Feed.read(
        server.store,
        server.store.index(),
        server.replica.state(),
        after,
        EntryFilter.ALL,
        LostWrites.NONE,
        max,
        1 << 20);
  }

  @Test
  void i13NoPageShowsCopiesWithoutTheCountsOfTheirCommits() {
    join();
    for (int i = 0; i < 20; i++) {
      owner.turn(
          batch -> {
            batch.append("a/b", new byte[200_000]);
            batch.increment("c", 1);
          },
          DAY);
    }
    restamp();
    converge(
        () ->
            assertEquals(
                peer.replica.state().entries(),
                peer.replica.begin(0).counter("c").value().longValue()));
  }

  @Test
  void anOlderPeerGetsPlainCopies() {
    peer.versions = new ProtocolVersions(7, 7);
    join();
    owner.turn(batch -> batch.append("a/b", new byte[1]), DAY);
    restamp();
    owner.append();
    converge(() -> {});
    assertEquals(
        List.of(EntryAttributes.NONE, EntryAttributes.NONE),
        read(peer, VersionVector.EMPTY, 9).entries().stream().map(Entry::attributes).toList());
  }

  @Test
  void aConsumerGetsAllCopiesWhicheverOriginalsItHadRead() {
    join();
    List<Identity> ids = List.of(Identity.of("x"), Identity.of("y"));
    List<VersionVector> cursors = new ArrayList<>(List.of(VersionVector.EMPTY));
    for (Identity id : ids) {
      owner.turn(
          batch ->
              batch.append(
                  new NewEntry("s", "a/b", new byte[1], new EntryAttributes(null, id, null))),
          DAY);
      cursors.add(read(owner, VersionVector.EMPTY, 9).next());
    }
    restamp();
    converge(() -> {});

    for (Server server : both) {
      for (VersionVector cursor : cursors) {
        for (Identity id : ids) {
          Feed page = read(server, cursor, 1);
          assertEquals(id, page.entries().get(0).attributes().identity());
          cursor = page.next();
        }
        assertEquals(new Feed(List.of(), cursor, false), read(server, cursor, 1));
      }
    }
  }

  @Test
  void archivedEntriesAreNotRestamped() {
    join();
    owner.turn(
        batch -> {
          Entry entry = batch.append("a/b", new byte[1]);
          batch.write(
              stamp ->
                  new ArchiveCell(
                      stamp,
                      entry.stream(),
                      EntryRef.of(entry),
                      entry.timestamp(),
                      entry.version(),
                      entry.timestamp(),
                      1,
                      1));
        },
        DAY);
    String message = assertThrows(InvalidInputException.class, this::restamp).getMessage();
    assertTrue(message.contains("archived"), message);
    assertEquals(1, signing.size(old));
  }
}
