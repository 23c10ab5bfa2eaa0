package io.parley.api.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.archive.MemoryObjects;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.GroupRefusedException;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.local.MemoryChunkStore;
import io.parley.node.checkpoint.KeptStates;
import io.parley.node.checkpoint.StateHost;
import io.parley.node.checkpoint.StateStorage;
import io.parley.node.group.Overruns;
import io.parley.node.group.PartitionStates;
import io.parley.node.group.Savepoints;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.LogStart;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A savepoint after 400 of 1000 entries, of which the one at position 300 is parked. The group then
 * handles all entries, and three blocks move to the archive.
 */
class ArchivedSavepointTest {
  private final ArchivingNode node = new ArchivingNode("a", new MemoryObjects());
  private final List<Entry> entries = node.append("s", 1000);
  private final EntryRef parked = EntryRef.of(entries.get(300));
  private final ByteArrayOutputStream file = new ByteArrayOutputStream();
  private final Savepoints savepoints =
      new PartitionStates(
              node.data.settings(),
              node.data.limits().bytes(),
              node.data.groups(),
              node.data.batches(),
              node::state,
              new StateStorage(
                  new MemoryChunkStore(),
                  new StateHost(
                      node::state,
                      new KeptStates(node.store, () -> 0),
                      Set::of,
                      () -> false,
                      () -> 0),
                  (to, message) -> {},
                  (max, bytes) -> List.of(),
                  new Random(1),
                  task -> {}),
              node::time)
          .savepoints();

  @BeforeEach
  void saveAndArchive() throws IOException {
    node.turn(
        batch -> Groups.put(batch, "g", new Groups.Options(List.of("s"), 1, 0, null, 1, null)));
    node.turn(batch -> Members.renew(batch, "g", "m", Set.of()));
    handle(400, new FailedEntry(parked, 1, "no price", node.time(), true));
    try (Savepoints.Saved saved = savepoints.save("ann", this::group)) {
      saved.copy(file);
    }
    handle(1000);
    node.patch("{'archive':{'entries':1}}", null);
    node.run(60);
    assertEquals(3 * LogStart.BLOCK, node.store.firstSequence(parked.origin()));
  }

  private Group group() {
    return node.data.groups().get("g");
  }

  private void handle(int count, FailedEntry... failed) {
    VersionVector cursor =
        VersionVector.EMPTY.with(parked.origin(), entries.get(count - 1).version());
    String epoch = group().epoch().toString();
    node.turn(
        batch ->
            node.data
                .groups()
                .progress(batch, "g", epoch, "m")
                .checkpoint(0, cursor, List.of(), List.of(failed), 1));
  }

  private Savepoints.Result load(boolean discardExpired) throws IOException {
    return savepoints
        .load(
            "ann",
            "g",
            new ByteArrayInputStream(file.toByteArray()),
            definition -> {},
            discardExpired,
            (read, write) -> node.write(write.operation(), write.bytes()))
        .toCompletableFuture()
        .join();
  }

  private void keepOnly(int count) {
    node.patch("{'retention':{'entries':" + count + "}}", "true");
    node.run(60);
  }

  private void assertLoadRefused(String reason) {
    String message = assertThrows(GroupRefusedException.class, () -> load(false)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  private List<Entry> unhandled() {
    VersionVector cursor = group().partition(0).latest().cursor();
    return node.data.feed().read(cursor, EntryFilter.ALL, 1000).entries();
  }

  @Test
  void theGroupGoesBackIntoTheArchiveAndHoldsItsEntriesThere() throws IOException {
    assertEquals(List.of(), load(false).warnings());
    keepOnly(1);

    assertEquals(entries.subList(400, 1000), unhandled());
    VersionVector beforeParked = VersionVector.EMPTY.with(parked.origin(), parked.version() - 1);
    assertEquals(
        entries.subList(300, 301),
        node.data.feed().read(beforeParked, EntryFilter.ALL, 1).entries());
    assertEquals(List.of(Set.of()), new Overruns(node.store).of(List.of(group())));
  }

  @Test
  void anExpiryInTheArchiveRefusesTheLoadOnlyIfItTakesWhatTheSavepointNeeds() throws IOException {
    keepOnly(650);
    assertLoadRefused("is parked in the savepoint and has expired");
    assertEquals(List.of(), load(true).group().partition(0).parked());
    assertEquals(entries.subList(400, 1000), unhandled());

    node.turn(batch -> Members.renew(batch, "g", "m", Set.of()));
    handle(1000);
    keepOnly(550);
    assertLoadRefused("that follow the savepoint have expired");
  }
}
