package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.group.Group;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.group.Partition;
import io.parley.group.Progress;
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
import io.parley.replica.internal.stream.Corrections;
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
  void onlyMovedCopiesThatAreKnownByTheirPlaceCountAsSecondCopies() {
    join();
    owner.turn(batch -> batch.append("a/b", new byte[1]), 0);
    Entry first = read(owner, VersionVector.EMPTY, 9).entries().get(0);
    NewEntry copy = NewEntry.copyOf(first, true);
    var id = new EntryAttributes(null, Identity.of("x"), null);
    Entry withId = new NewEntry("s", "a/b", new byte[1], id).at(first.stamp(), 0, first.salt());
    Entry correction =
        new NewEntry(
                "s",
                Corrections.PREFIX,
                new byte[1],
                new EntryAttributes(null, Identity.of("y"), null))
            .at(first.stamp(), 0, first.salt());
    owner.turn(batch -> batch.append(copy), 0);
    owner.turn(
        batch -> {
          batch.append(copy);
          batch.append(NewEntry.copyOf(withId, true));
          batch.append(NewEntry.copyOf(correction, true));
          batch.append("a/b", new byte[1]);
        },
        DAY);
    assertEquals(2, owner.committer.secondCopies(owner.beginRestamping(new ArrayList<>())));
  }

  @Test
  void anUncorrectedCursorGetsAllCopiesWhicheverOriginalsItHadRead() {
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

  private static List<Byte> payloads(Server server, VersionVector after) {
    VersionVector from = Feed.moved(server.store, server.replica.state(), after).correct(after);
    return read(server, from, 9).entries().stream().map(entry -> entry.payload()[0]).toList();
  }

  @Test
  void aCorrectedCursorFollowsTheEntriesThroughTwoRestampings() {
    join();
    owner.turn(batch -> batch.append("a/b", new byte[] {0}));
    List<VersionVector> cursors = new ArrayList<>(List.of(owner.replica.state().version()));
    for (byte payload : new byte[] {1, 2, 3}) {
      owner.turn(
          batch -> {
            batch.append("a/b", new byte[] {payload});
            batch.increment("c", 1);
          },
          DAY);
      cursors.add(owner.replica.state().version());
      if (payload >= 2) {
        restamp();
        converge(() -> {});
      }
    }

    List<Byte> all = List.of((byte) 1, (byte) 2, (byte) 3);
    for (Server server : both) {
      for (int read = 0; read <= 3; read++) {
        assertEquals(all.subList(read, 3), payloads(server, cursors.get(read)));
      }
    }
  }

  @Test
  void aGroupsCursorAndParkedEntriesFollowTheEntries() {
    join();
    owner.turn(batch -> Groups.put(batch, "g", new Groups.Options(null, 1, 0, null, 1, null)));
    owner.turn(batch -> batch.append("a/b", new byte[] {1}), DAY);
    EntryRef parked = new EntryRef(old, owner.version());
    owner.turn(
        batch -> {
          Members.renew(batch, "g", "m", Set.of());
          String epoch = Group.get(batch, "g").epoch().toString();
          new Progress(batch, owner.store.index(), "g", epoch, "m").fail(parked, "bad");
          new Progress(batch, owner.store.index(), "g", epoch, "m")
              .acknowledge(Map.of(0, owner.replica.state().version()), Set.of());
          batch.append("a/b", new byte[] {2});
        });
    restamp();
    converge(() -> {});

    Partition partition = Group.get(peer.store::named, "g", 0).partition(0);
    assertEquals(List.of((byte) 2), payloads(peer, partition.latest().cursor()));
    assertEquals(
        EntryRef.of(read(peer, VersionVector.EMPTY, 1).entries().get(0)),
        partition.parked().get(0).ref());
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
