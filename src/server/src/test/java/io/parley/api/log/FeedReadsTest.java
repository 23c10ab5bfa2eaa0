package io.parley.api.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.stream.EventSource.Event;
import io.parley.api.stream.EventSource.EventPage;
import io.parley.api.stream.FeedCursor;
import io.parley.api.stream.FeedPosition;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.node.state.FeedService;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Pages, events and lag of the feed at node a, which may be cut off from b. */
class FeedReadsTest {
  private static final EntryFilter ORDERS =
      EntryFilter.ALL.inStreams(List.of(new StreamPattern("orders")));

  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  private final MemoryStore store = new MemoryStore();
  private final LocalNode a = network.join("a", store);
  private final LocalNode b = network.join("b");
  private final FeedService feed = new FeedService(new LocalWrites(a), store, store.index());

  private static Entry append(LocalNode node, String stream, String text, @Nullable String id) {
    EntryAttributes attributes =
        new EntryAttributes(null, id == null ? null : Identity.of(id), null);
    return node.write(
        batch ->
            batch.append(new NewEntry(stream, "text/plain", text.getBytes(UTF_8), attributes)));
  }

  private void heal() {
    network.reconnect("b");
    network.settle();
  }

  private static List<String> texts(EventPage page) {
    return page.events().stream()
        .map(
            event ->
                event.marker() != null
                    ? event.marker()
                    : event.data().get().replaceAll(".*\"text\":\"(.*)\"}", "$1"))
        .toList();
  }

  @Test
  void aFilteredStreamAdvancesItsIdOnlyAfterManySkippedEntries() {
    LogEvents events = new LogEvents(feed, a.state().version(), ORDERS);
    for (int i = 1; i < LogEvents.MAX_SKIPPED; i++) {
      append(a, "noise", "x", null);
      assertEquals(new EventPage(List.of(), false), events.next());
    }
    append(a, "noise", "x", null);
    Event skipped = events.next().events().get(0);
    assertEquals("skipped", skipped.marker());
    assertEquals(a.state().version(), skipped.id());

    append(a, "orders", "one", null);
    assertEquals(List.of("one"), texts(events.next()));
  }

  @Test
  void anUnfilteredStreamSendsNothingForOtherWrites() {
    LogEvents events = new LogEvents(feed, VersionVector.EMPTY, EntryFilter.ALL);
    for (int i = 0; i <= LogEvents.MAX_SKIPPED; i++) {
      a.write(WriteBatch::removal);
    }
    assertEquals(new EventPage(List.of(), false), events.next());
  }

  @Test
  void aPageOfDuplicatesNeitherStallsAStreamNorHidesTheLag() {
    network.cutOff("b");
    for (int i = 0; i < 1100; i++) {
      append(a, "orders", "copy", "id" + i);
      append(b, "orders", "copy", "id" + i);
    }
    append(b, "orders", "new", null);
    VersionVector cursor = a.state().version();
    heal();

    assertTrue(feed.oldest(cursor, ORDERS).isPresent());
    LogEvents events = new LogEvents(feed, cursor, EntryFilter.ALL);
    EventPage first = events.next();
    assertEquals(List.of("skipped"), texts(first));
    assertTrue(first.more());
    assertEquals(List.of("new"), texts(events.next()));
  }

  @Test
  void aNodeThatIsBehindWaitsWithoutSpinning() {
    network.cutOff("b");
    append(b, "orders", "copy", "1");
    append(a, "orders", "plain", null);
    Entry copy = append(a, "orders", "copy", "1");
    LogEvents events = new LogEvents(feed, b.state().version(), ORDERS);
    assertEquals(List.of("plain"), texts(events.next()));
    assertEquals(new EventPage(List.of(), false), events.next());

    VersionVector next = FeedPages.read(feed, b.state().version(), ORDERS, 10).next();
    RequestException refusal =
        assertThrows(RequestException.class, () -> FeedPages.read(feed, next, ORDERS, 10));
    assertEquals(ProblemKind.BEHIND, refusal.kind());
    assertEquals(Optional.of(copy), feed.oldest(next, ORDERS));

    heal();
    assertEquals(Optional.empty(), feed.oldest(next, ORDERS));
    append(a, "orders", "later", "2");
    assertEquals(List.of("later"), texts(events.next()));
  }

  @Test
  void aCursorThatCoversLostWritesGoesOnAndIsToldOfThem() {
    append(b, "orders", "kept", null);
    network.settle();
    network.cutOff("b");
    append(b, "orders", "lost", null);
    VersionVector kept = a.state().version();
    VersionVector cursor = b.state().version();
    append(a, "orders", "new", "1");
    LogEvents events = new LogEvents(feed, cursor, ORDERS);
    for (int i = 0; i < 10; i++) {
      assertEquals(cursor, feed.surviving(cursor), "b may still bring it");
      assertEquals(List.of(), texts(events.next()));
      network.round();
    }

    network.join("b");
    heal();
    for (int i = 0; i < 10; i++) {
      network.round();
    }
    assertEquals(kept, feed.surviving(cursor));
    assertEquals(List.of("new", "lost"), texts(events.next()));
    assertEquals(List.of(), texts(events.next()));
    Feed page = FeedPages.read(feed, cursor, ORDERS, 10);
    assertEquals(1, page.entries().size());
    assertTrue(page.next().covers(cursor));
    String lost =
        "\"lost\":{\"writes\":1,\"next\":\"%s\"}".formatted(FeedCursor.encode(a.state().version()));
    String json =
        new String(
            FeedPages.json(feed, new FeedPages.Page(page, FeedPosition.of(page.next()))), UTF_8);
    assertTrue(json.contains(lost), json);
    assertEquals(Optional.empty(), FeedPages.loss(feed, a.state().version()));
  }

  @Test
  void aStreamResumesAfterAnyEventWithEachIdentityOnce() {
    network.cutOff("b");
    List.of("1", "2", "3").forEach(id -> append(a, "orders", id, id));
    List.of("3", "4", "1").forEach(id -> append(b, "orders", id, id));
    heal();

    EventPage all = new LogEvents(feed, VersionVector.EMPTY, ORDERS).next();
    assertEquals(List.of("1", "2", "3", "4"), texts(all).stream().sorted().toList());
    for (int i = 0; i < 4; i++) {
      VersionVector id = Objects.requireNonNull(all.events().get(i).id());
      assertEquals(texts(all).subList(i + 1, 4), texts(new LogEvents(feed, id, ORDERS).next()));
    }
  }

  @Test
  void pagesAndEventsMarkAConflict() {
    String mark = "\"conflict\":true";
    network.cutOff("b");
    append(a, "orders", "this", "1");
    append(b, "orders", "that", "1");
    assertFalse(firstPage().contains(mark));
    heal();

    assertEquals(3, firstPage().split(mark, -1).length);
    EventPage events = new LogEvents(feed, VersionVector.EMPTY, ORDERS).next();
    assertEquals(
        2, events.events().stream().filter(event -> event.data().get().contains(mark)).count());
  }

  private String firstPage() {
    return new String(EntryJson.feed(feed.read(VersionVector.EMPTY, ORDERS, 10)), UTF_8);
  }
}
