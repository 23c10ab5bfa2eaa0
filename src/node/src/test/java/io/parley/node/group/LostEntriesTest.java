package io.parley.node.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.GroupRefusedException;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.group.Progress;
import io.parley.group.savepoint.internal.Savepoint;
import io.parley.local.MemoryStore;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.EntrySummary;
import io.parley.replica.FailedEntry;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LostEntriesTest {
  private final Replica replica = Replicas.open("a");
  private final MemoryStore store = (MemoryStore) replica.store();

  @BeforeEach
  void join() {
    write(batch -> Groups.put(batch, "g", new Groups.Options(null, 1, 0, null, null, null)));
    write(batch -> Members.renew(batch, "g", "m", Set.of()));
  }

  private void write(Consumer<WriteBatch> writes) {
    Replicas.write(replica, Replicas.NOW, writes);
  }

  private Group group() {
    return Group.get(store::named, "g", Replicas.NOW);
  }

  private Entry append() {
    return Replicas.write(replica, Replicas.NOW, batch -> batch.append("a/b", new byte[1]))
        .changes()
        .entries()
        .get(0);
  }

  private void drop(Entry entry, Absence.Cause cause) {
    Absence absence = new Absence(cause, Replicas.NOW, null);
    write(batch -> batch.pruner().dropBody(EntrySummary.of(entry), absence));
  }

  private Savepoint save(FailedEntry... parked) {
    VersionVector cursor = replica.state().version();
    String epoch = group().epoch().toString();
    write(
        batch ->
            new Progress(batch, store.index(), "g", epoch, "m")
                .checkpoint(0, cursor, List.of(), List.of(parked), 1));
    return Savepoint.take(store, this::group);
  }

  private List<String> codes(Savepoint saved, long maxBytes, boolean discard) {
    return new LostEntries(saved, store.index(), maxBytes)
        .check(replica.state().version(), discard).stream().map(Warning::code).toList();
  }

  private void assertLost(Savepoint saved, Entry entry) {
    String message =
        assertThrows(GroupRefusedException.class, () -> codes(saved, LostEntries.MAX_BYTES, false))
            .getMessage();
    assertTrue(message.contains("of 1 of") && message.contains(EntryRef.of(entry) + " "), message);
    assertEquals(List.of("savepoint-entries-lost"), codes(saved, LostEntries.MAX_BYTES, true));
  }

  @Test
  void onlyALostEntryAfterTheSavepointIsRefusedOrWarnedOf() {
    Entry handled = append();
    Savepoint saved = save();
    drop(handled, Absence.Cause.LOST);
    drop(append(), Absence.Cause.ERASED);
    assertEquals(List.of(), codes(saved, LostEntries.MAX_BYTES, false));

    Entry later = append();
    drop(later, Absence.Cause.LOST);
    assertLost(saved, later);
  }

  @Test
  void aLostEntryThatIsParkedCountsToo() {
    Entry parked = append();
    Savepoint saved = save(new FailedEntry(EntryRef.of(parked), 1, "no", Replicas.NOW, true));
    drop(parked, Absence.Cause.LOST);
    assertLost(saved, parked);
  }

  @Test
  void aSearchThatEndsEarlySaysSo() {
    Savepoint saved = save();
    append();
    drop(append(), Absence.Cause.LOST);
    assertEquals(List.of("savepoint-entries-unchecked"), codes(saved, 1, false));
  }
}
