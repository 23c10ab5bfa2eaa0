package io.parley.group.savepoint.internal;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.GroupRefusedException;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.group.Progress;
import io.parley.local.MemoryStore;
import io.parley.merkle.Hash;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.CellKind;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.NamedCell;
import io.parley.replica.Partitions;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.Stamp;
import io.parley.replica.StateRef;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Owner;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What the routes of a cluster in memory cannot bring about. */
class LoadTest {
  private static final List<StateRef> STATES = List.of(new StateRef("s", 1, 1, Hash.sha256()));
  private static final Origin RECORDER = new Origin("a", 99);

  private final Replica replica = Replicas.open("a");
  private final MemoryStore store = (MemoryStore) replica.store();
  private final Origin origin = replica.state().current();

  private void write(Consumer<WriteBatch> writes) {
    Replicas.write(replica, Replicas.NOW, writes);
  }

  private Group group() {
    return Group.get(store::named, "g", Replicas.NOW);
  }

  @BeforeEach
  void join() {
    write(batch -> Groups.put(batch, "g", new Groups.Options(null, 2, 0, null, null, null)));
    write(batch -> Members.renew(batch, "g", "m", Set.of()));
  }

  private Entry append() {
    return Replicas.write(replica, Replicas.NOW, batch -> batch.append("a/b", new byte[1]))
        .changes()
        .entries()
        .get(0);
  }

  private Entry appendTo(int partition) {
    return Stream.generate(this::append)
        .filter(entry -> Partitions.of(entry, 2) == partition)
        .findFirst()
        .orElseThrow();
  }

  private void checkpoint(int partition, List<StateRef> states) {
    VersionVector cursor = replica.state().version();
    String epoch = group().epoch().toString();
    write(
        batch ->
            new Progress(batch, store.index(), "g", epoch, "m")
                .checkpoint(partition, cursor, states, List.of(), 1));
  }

  private Savepoint save() {
    return Savepoint.take(store, this::group);
  }

  private static void assertRefused(String message, Executable load) {
    String got = assertThrows(GroupRefusedException.class, load).getMessage();
    assertTrue(got.contains(message), got);
  }

  private static Consumer<WriteBatch> expiring(Entry last) {
    return batch ->
        batch.write(
            stamp ->
                new ExpiryCell(stamp, last.stream(), EntryRef.of(last), null, last.timestamp()));
  }

  /** Checks a savepoint as if all versions from 1 to 100 had moved since. */
  private VersionVector cursorAfterMove(Savepoint saved, long since, boolean restamped) {
    Group.Cells cells =
        new Group.Cells() {
          @Override
          public <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
            if (!name.equals("moved")) {
              return store.named(kind, name);
            }
            CanonicalWriter range = new CanonicalWriter(kind.tag()).text(name);
            range.text(origin.node()).number(origin.incarnation()).number(1).number(1).number(100);
            range.number(since).flag(restamped);
            return List.of(kind.read(new Stamp(RECORDER, 1, 1), range.toByteArray()));
          }
        };
    VersionVector here = VersionVector.of(Map.of(origin, restamped ? 1L : 100L, RECORDER, 100L));
    return Load.check(cells, here, "g", saved).checkpoints().get(0).cursor();
  }

  @Test
  void statesThatMayHaveTheGivenUpSideOfAForkAreRefused() {
    long version = append().version();
    checkpoint(0, STATES);
    Savepoint saved = save();
    assertRefused("fork", () -> cursorAfterMove(saved, 1, false));
    assertEquals(version, cursorAfterMove(saved, Long.MAX_VALUE, false).get(origin));
  }

  @Test
  void aCursorWithoutStatesGoesBackToBeforeAFork() {
    append();
    checkpoint(0, List.of());
    assertEquals(1, cursorAfterMove(save(), 1, false).get(origin));
  }

  @Test
  void aCursorFollowsRestampedEntries() {
    long version = append().version();
    checkpoint(0, STATES);
    assertEquals(version, cursorAfterMove(save(), 1, true).get(RECORDER));
  }

  @Test
  void aLogWithOtherEntriesUnderTheSameVersionsIsRefused() {
    append();
    append();
    checkpoint(0, STATES);
    Savepoint saved = save();
    append();
    Load.requireSameLogs(store, saved);

    Replica setBack = Replicas.open("a");
    assertEquals(origin, setBack.state().current());
    for (int i = 0; i < 10; i++) {
      Replicas.write(setBack, Replicas.NOW, batch -> batch.append("a/b", new byte[2]));
    }
    assertRefused("other entries", () -> Load.requireSameLogs(setBack.store(), saved));
  }

  @Test
  void anExpiryMayPassACursorAmongTheEntriesOfAnotherPartition() {
    append();
    checkpoint(0, STATES);
    Entry ofOther = append();
    while (Partitions.of(ofOther, 2) != 1) {
      checkpoint(0, STATES);
      ofOther = append();
    }
    checkpoint(1, STATES);
    Savepoint saved = save();
    write(expiring(ofOther));
    assertDoesNotThrow(() -> requireKept(saved));

    write(expiring(appendTo(0)));
    assertRefused("have expired", () -> requireKept(saved));
  }

  private void requireKept(Savepoint saved) {
    new LaterEntries(store, saved).requireKept(store.index(), replica::state);
  }

  @Test
  void entriesThatHadExpiredBeforeTheSaveDoNotCount() {
    write(expiring(append()));
    assertDoesNotThrow(() -> requireKept(save()));
  }

  @Test
  void anExpiryAfterTheCheckIsNoticedAlsoInTheSameBatch() {
    LaterEntries checked = new LaterEntries(store, save());
    Entry later = append();
    write(checked::requireNoNewExpiry);
    assertRefused("during", () -> write(expiring(later).andThen(checked::requireNoNewExpiry)));
    write(expiring(later));
    assertRefused("during", () -> write(checked::requireNoNewExpiry));
  }

  @Test
  void aLoadRestoresTheStartAndKeepsTheSettingsAndTheOwner() {
    append();
    checkpoint(0, STATES);
    Savepoint saved = save();
    String subject = Owner.ofGroup("g");
    write(
        batch -> {
          batch.owners().put(subject, Owner.hashOf("ann"), group().cell().generation());
          Groups.put(batch, "g", new Groups.Options(null, null, 0, null, 9, null));
          Groups.rewind(batch, "g", batch.nextTimestamp(), true);
        });

    write(batch -> Load.stage(batch, "g", saved));
    assertEquals(0, group().definition().from());
    assertEquals(9, group().definition().maxTries());
    assertEquals(group().cell().generation(), store.owners().get(subject).generation());
    assertEquals(saved.checkpoints().get(0).id(), group().partition(0).latest().id());
    assertEquals(2, group().partition(0).latest().number(), "a member must wait for its bytes");
    assertEquals(List.of(), group().partition(1).checkpoints());
  }
}
