package io.parley.gossip;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.log.FeedPages;
import io.parley.api.log.LogEvents;
import io.parley.api.problem.RequestException;
import io.parley.api.stream.EventSource;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.ForkResolver.Request;
import io.parley.gossip.ForkWorld.Node;
import io.parley.group.GroupRefusedException;
import io.parley.group.GroupRefusedException.Reason;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.group.Progress;
import io.parley.merkle.Hash;
import io.parley.node.DataServices;
import io.parley.node.group.PollService;
import io.parley.node.state.CursorExpiredException;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.Feed;
import io.parley.replica.StateRef;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Readers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What consumers and groups get when a side of a fork is given up. */
@NullMarked
class ForkedCursorsTest {
  private final ForkWorld world = new ForkWorld(1, 3);
  private final Node forked = world.nodes.get(0);
  private final Node keeper = world.nodes.get(1);
  private final Origin origin = forked.state().current();
  private ForkDisk backup = forked.disk;

  @BeforeEach
  void writeTheCommonPart() {
    keeper.write(
        batch ->
            Groups.put(
                batch, "g", new Groups.Options(null, 1, 0, Duration.ofHours(1), null, null)));
    keeper.write(batch -> Members.renew(batch, "g", "m", Set.of()));
    append("common");
    world.awaitEqual(world.nodes);
    backup = forked.disk.copy();
  }

  private void append(String... texts) {
    for (String text : texts) {
      forked.write(batch -> batch.append("text/plain", text.getBytes(UTF_8)));
    }
  }

  private void kept(String... texts) {
    append(texts);
    world.awaitEqual(world.nodes);
  }

  private void restore(String... texts) {
    world.isolate(forked);
    forked.restart(backup);
    append(texts);
  }

  private void meet() {
    world.isolate();
    world.nodes.forEach(world::awaitFork);
    for (int i = 0; i < 10; i++) {
      world.tick();
    }
  }

  private void resolve() {
    resolve(Request.of(origin));
  }

  private void resolve(Request request) {
    meet();
    forked.resolve(request);
    world.awaitEqual(world.nodes);
  }

  private static VersionVector end(Node node) {
    return node.feed().read(VersionVector.EMPTY, EntryFilter.ALL, 100).next();
  }

  private static String text(Entry entry) {
    return new String(entry.payload(), UTF_8);
  }

  /** Reads one entry at a time, so that each cursor on the way is checked. */
  private static List<String> read(Node node, VersionVector after) {
    List<String> texts = new ArrayList<>();
    for (Feed page = new Feed(List.of(), after, true); page.more(); ) {
      page = node.feed().read(page.next(), EntryFilter.ALL, 1);
      assertFalse(page.behind());
      page.entries().forEach(entry -> texts.add(text(entry)));
    }
    return texts;
  }

  private static VersionVector refused(Node node, VersionVector cursor) {
    return assertThrows(CursorExpiredException.class, () -> read(node, cursor)).first();
  }

  @Test
  void aCursorOfTheGivenUpSideIsToldWhereToGoOn() {
    VersionVector before = end(keeper);
    kept("k1", "k2", "k3", "k4");
    VersionVector ofKept = end(keeper);
    restore("g1", "g2");
    VersionVector ofGivenUp = end(forked);
    resolve();

    List<String> both = List.of("k1", "k2", "k3", "k4", "g1", "g2");
    for (Node node : world.nodes) {
      assertEquals(both, read(node, refused(node, ofGivenUp)));
      assertEquals(both, read(node, before));
      assertEquals(List.of("g1", "g2"), read(node, ofKept));
      assertEquals(7, read(node, VersionVector.EMPTY).size());
      assertEquals(Optional.of(origin), node.feed().givenUpWrites(ofGivenUp));
      assertEquals(Optional.empty(), node.feed().givenUpWrites(ofKept));
    }
    RequestException problem =
        assertThrows(
            RequestException.class,
            () ->
                FeedPages.lag(
                    keeper.data().wholeLog(),
                    keeper.data().feed(),
                    ofGivenUp,
                    EntryFilter.ALL,
                    () -> 0,
                    0));
    assertEquals("CURSOR_FORKED", problem.kind().name());
  }

  @Test
  void aGivenUpSideWithoutEntriesMovesCursorsToo() {
    kept("k1");
    restore();
    for (int i = 0; i < 3; i++) {
      forked.write(batch -> batch.increment("c", 1));
    }
    VersionVector cursor = end(forked);
    resolve();
    assertEquals(List.of("k1"), read(keeper, refused(keeper, cursor)));
  }

  @Test
  void aForkWithoutEntriesRefusesNoCursorOfTheKeptSide() {
    forked.write(batch -> batch.increment("c", 1));
    kept();
    VersionVector cursor = end(keeper);
    restore();
    for (int i = 0; i < 3; i++) {
      forked.write(batch -> batch.increment("c", 1));
    }
    resolve();
    assertEquals(List.of(), read(keeper, cursor));
    assertEquals(Optional.of(origin), keeper.feed().givenUpWrites(cursor));
  }

  @Test
  void aCursorThatChangesSidesWaitsForTheResolution() {
    kept("k1", "k2", "k3", "k4", "k5");
    restore("g1");
    VersionVector cursor = end(forked);
    meet();
    String message =
        assertThrows(
                RequestException.class,
                () -> FeedPages.read(keeper.feed(), cursor, EntryFilter.ALL, 100))
            .getMessage();
    assertTrue(message.contains("a fork is reported"), message);
    assertTrue(poll(keeper, cursor).behind());
    assertEquals(List.of(), poll(keeper, cursor).items());
    resolve();
    assertEquals(6, read(keeper, refused(keeper, cursor)).size());
  }

  @Test
  void theAdministratorCanDistrustACursorThatChangedSidesUnnoticed() {
    kept("k1", "k2", "k3", "k4");
    restore("g1");
    VersionVector cursor = keeper.feed().read(end(forked), EntryFilter.ALL, 100).next();
    resolve(new Request(origin, null, false, Map.of(), Readers.BOTH_SIDES));
    assertEquals(List.of("k1", "k2", "k3", "k4", "g1"), read(keeper, refused(keeper, cursor)));
  }

  @Test
  void theAdministratorCanVouchForAllCursors() {
    kept("k1");
    VersionVector cursor = end(keeper);
    restore("g1", "g2");
    resolve(new Request(origin, null, false, Map.of(), Readers.NONE));
    assertEquals(List.of("g1", "g2"), read(keeper, cursor));
  }

  @Test
  void anOpenEventStreamEndsAndANewOneGivesUsableIds() {
    kept("k1", "k2");
    restore("g1", "g2");
    LogEvents open = new LogEvents(forked.feed(), VersionVector.EMPTY, EntryFilter.ALL);
    assertEquals(3, open.next().events().size());
    resolve();
    EventSource.EventPage last = open.next();
    assertTrue(last.last());
    assertEquals("cursor-forked", last.events().get(0).marker());

    List<EventSource.Event> events =
        new LogEvents(keeper.feed(), VersionVector.EMPTY, EntryFilter.ALL).next().events();
    VersionVector afterK1 = Optional.ofNullable(events.get(1).id()).orElseThrow();
    assertEquals(List.of("k2", "g1", "g2"), read(forked, afterK1));
  }

  private static PollService.Result poll(Node node, @Nullable VersionVector cursor) {
    DataServices data = node.data();
    return data.polls()
        .open(
            () -> data.groups().get("g"),
            new PollService.Request(
                "m",
                null,
                cursor == null ? null : new TreeMap<>(Map.of(0, cursor)),
                List.of(),
                100,
                Duration.ZERO),
            node.gossip::time)
        .read();
  }

  private static List<String> polled(Node node) {
    return poll(node, null).items().stream().map(item -> text(item.entry())).toList();
  }

  private static Progress progress(Node node, WriteBatch batch) {
    String epoch = node.data().groups().get("g").epoch().toString();
    return new Progress(batch, node.disk.store.index(), "g", epoch, "m");
  }

  private static void acknowledge(Node node, VersionVector cursor) {
    node.write(batch -> progress(node, batch).acknowledge(Map.of(0, cursor), Set.of()));
  }

  private static void checkpoint(Node node, String state) {
    VersionVector cursor = end(node);
    StateRef ref = new StateRef("s", 1, 1, Hash.sha256(state.getBytes(UTF_8)));
    node.write(batch -> progress(node, batch).checkpoint(0, cursor, List.of(ref), List.of(), 0));
  }

  private static void assertRefused(Reason reason, Runnable call) {
    assertEquals(reason, assertThrows(GroupRefusedException.class, call::run).reason());
  }

  @Test
  void aGroupWithoutStateGoesBackToTheFork() {
    kept("k1", "k2");
    restore("g1", "g2");
    VersionVector cursor = end(forked);
    meet();
    acknowledge(forked, cursor);
    resolve();

    assertEquals(List.of("k1", "k2", "g1", "g2"), polled(keeper));
    assertRefused(Reason.BEHIND, () -> poll(keeper, cursor));
    assertRefused(Reason.BEHIND, () -> acknowledge(keeper, cursor));
    acknowledge(keeper, poll(keeper, null).cursors().values().iterator().next());
    assertEquals(List.of(), polled(keeper));
  }

  @Test
  void aRewindParksNoEntryOfTheGivenUpSideAndSkipsNoneOfTheKeptOne() {
    kept("k1");
    restore("g1", "g2", "g3", "g4");
    VersionVector cursor = end(forked);
    List<Entry> entries = forked.feed().read(VersionVector.EMPTY, EntryFilter.ALL, 100).entries();
    var parked = new FailedEntry(EntryRef.of(entries.get(entries.size() - 1)), 5, "bad", 0, true);
    meet();
    forked.write(
        batch -> progress(forked, batch).checkpoint(0, cursor, List.of(), List.of(parked), 0));
    resolve();
    keeper.write(batch -> Groups.rewind(batch, "g", batch.nextTimestamp(), true));
    keeper.write(batch -> Members.renew(batch, "g", "m", Set.of()));
    kept("later");

    assertEquals(List.of(), keeper.data().groups().get("g").partition(0).parked());
    assertEquals(List.of("later"), polled(keeper));
  }

  @Test
  void aProcessorGoesBackToItsLastCheckpointOfTheKeptSide() {
    kept("k1");
    checkpoint(keeper, "kept");
    kept("k2");
    restore("g1", "g2");
    meet();
    checkpoint(forked, "given up");
    resolve();

    for (Node node : world.nodes) {
      assertEquals(
          Hash.sha256("kept".getBytes(UTF_8)),
          node.data().groups().get("g").partition(0).latest().states().get(0).root());
      assertEquals(List.of("k2", "g1", "g2"), polled(node));
    }
  }

  @Test
  void aProcessorWithoutSuchACheckpointStopsUntilItIsRewound() {
    kept("k1");
    restore("g1", "g2");
    meet();
    checkpoint(forked, "given up");
    resolve();

    assertRefused(Reason.CONFLICT, () -> polled(keeper));
    keeper.write(batch -> Groups.rewind(batch, "g", 0, true));
    assertEquals(List.of("common", "k1", "g1", "g2"), polled(keeper));
  }
}
