package io.parley.api.log;

import static io.parley.api.log.RetainingNode.bytes;
import static io.parley.api.log.RetainingNode.first;
import static io.parley.api.log.RetainingNode.parse;
import static io.parley.api.log.RetainingNode.problem;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Rights;
import io.parley.api.cloudevents.CloudEventFeed;
import io.parley.api.group.GroupFields;
import io.parley.api.group.GroupReads;
import io.parley.api.group.PollPages;
import io.parley.api.stream.EventSource.EventPage;
import io.parley.api.stream.FeedCursor;
import io.parley.api.stream.FeedPosition;
import io.parley.crdt.VersionVector;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.group.Progress;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.node.group.Poll;
import io.parley.node.state.FeedService;
import io.parley.replica.Absence;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.Feed;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.NewEntry;
import io.parley.replica.StreamPattern;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What readers get of entries without a body, and of cut logs. */
class PrunedReadsTest {
  private final RetainingNode node = new RetainingNode();
  private final FeedService feed = node.data.feed();
  private final GroupReads groups = new GroupReads(node.data, Rights.ALL);

  private static VersionVector after(Entry entry) {
    return VersionVector.EMPTY.with(entry.origin(), entry.version());
  }

  @Test
  void anErasedEntryIsAHeaderThatSaysWhenAndWhy() {
    node.append("s", 1);
    JsonObject erasure = node.erase(0, "asked");
    Feed page = feed.read(VersionVector.EMPTY, EntryFilter.ALL, 1);
    JsonObject item = first(parse(EntryJson.feed(page)));
    assertEquals(
        Set.of("origin", "sequence", "timestamp", "stream", "mediaType", "size", "erased"),
        item.keySet());
    assertEquals(2, item.getInt("size"));
    assertEquals(erasure.get("time"), item.getJsonObject("erased").get("time"));
    assertEquals(
        item,
        problem("erased", () -> EntryAccess.withBody(node.local.state(), page.entries().get(0)))
            .get("entry"));
    JsonObject event = parse(CloudEventFeed.batch(page)).asJsonArray().getJsonObject(0);
    assertEquals("erased", event.getString("parleyabsent"));
    assertEquals("asked", event.getString("parleyabsentreason"));
    assertFalse(event.containsKey("data"));
  }

  @Test
  void aBodyThatMayYetArriveIsNeitherGoneNorSkipped() {
    LocalNode far = new LocalNetwork(node.network.time() - 60_000_000, 2).join("b");
    Entry whole = RetainingNode.append(far, "s", 1).get(0);
    Entry bare = whole.without(new Absence(Absence.Cause.LOST, 1, null));
    node.local.write(
        batch ->
            assertDoesNotThrow(
                () ->
                    batch.apply(
                        List.of(new Delta(bare.origin(), 0, 1, List.of(bare), null)),
                        Set.of(),
                        origin -> Long.MAX_VALUE)));
    problem("behind", () -> EntryAccess.withBody(node.local.state(), bare));
    problem("behind", () -> FeedPages.read(feed, VersionVector.EMPTY, EntryFilter.ALL, 1));
    assertEquals(Optional.of(bare), feed.oldest(VersionVector.EMPTY, EntryFilter.ALL));
    problem("lost", () -> EntryAccess.withBody(bare));
  }

  @Test
  void aCursorBelowTheCutGetsTheFirstPosition() {
    List<Entry> entries = node.append("s", 300);
    VersionVector cursor = after(entries.get(254));
    node.keepOnly("s", 10);
    String first =
        problem("cursor-expired", () -> FeedPages.read(feed, cursor, EntryFilter.ALL, 1))
            .getString("first");
    assertEquals(after(entries.get(255)), FeedPosition.parse(first).cursor());
    for (VersionVector valid : List.of(FeedPosition.parse(first).cursor(), VersionVector.EMPTY)) {
      assertEquals(256, feed.read(valid, EntryFilter.ALL, 1).entries().get(0).sequence());
    }
    EntryFilter other = EntryFilter.ALL.inStreams(List.of(new StreamPattern("other")));
    assertEquals(List.of(), feed.read(cursor, other, 1).entries());
    assertEquals(256, problem("expired", () -> node.erase(255, "asked")).getInt("firstSequence"));
    assertEquals(1, node.erase(299, "asked").getInt("entries"));
  }

  @Test
  void aCutDuringAReadLeavesNoHole() {
    VersionVector cursor = after(node.append("s", 1100).get(0));
    problem(
        "cursor-expired", () -> FeedPages.read(cuttingMidway(500), cursor, EntryFilter.ALL, 1000));
    List<Entry> rest = cuttingMidway(10).read(VersionVector.EMPTY, EntryFilter.ALL, 1000).entries();
    assertEquals(
        LongStream.range(1024, 1100).boxed().toList(), rest.stream().map(Entry::sequence).toList());
  }

  /** A feed whose log is cut after its first query. */
  private FeedService cuttingMidway(int keep) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          Object result = method.invoke(node.store.index(), arguments);
          node.keepOnly("s", keep);
          return result;
        };
    return new FeedService(
        new LocalWrites(node.local),
        node.store,
        (LogIndex)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {LogIndex.class}, handler));
  }

  @Test
  void anOpenStreamEndsWhenTheCutOvertakesIt() {
    List<Entry> entries = node.append("s", 300);
    LogEvents events = new LogEvents(feed, VersionVector.EMPTY, EntryFilter.ALL);
    assertFalse(events.next().last());
    node.keepOnly("s", 10);
    EventPage page = events.next();
    assertTrue(page.last());
    assertEquals("cursor-expired", page.events().get(0).marker());
    assertNull(page.events().get(0).id());
    assertEquals(
        "{\"first\":\"" + FeedCursor.encode(after(entries.get(255))) + ".new\"}",
        page.events().get(0).data().get());
  }

  @Test
  void theFirstEventsIdCoversTheCutsOfAllOrigins() {
    node.append("s", 300);
    RetainingNode.append(node.network.join("b"), "s", 300);
    node.keepOnly("s", 10);
    VersionVector id =
        new LogEvents(feed, VersionVector.EMPTY, EntryFilter.ALL).next().events().get(0).id();
    assertEquals(2 * 44 - 1, feed.read(id, EntryFilter.ALL, 100).entries().size());
  }

  @Test
  void aRestrictedProducerFindsItsSourceAfterTheCut() {
    EntryAttributes numbered = new EntryAttributes(null, Identity.of("till", 1), null);
    node.local.write(batch -> batch.append(new NewEntry("s", "a/b", new byte[1], numbered)));
    node.append("s", 300);
    node.keepOnly("s", 10);
    List<StreamPattern> own = List.of(new StreamPattern("s"));
    Rights producer = new Rights(List.of(), own, List.of(), List.of());
    assertEquals(
        "1",
        StreamJson.source(node.data.streams(), producer, "till").build().getString("highWater"));
    Rights none = new Rights(List.of(), List.of(), List.of(), List.of());
    problem("forbidden", () -> StreamJson.source(node.data.streams(), none, "till"));
  }

  @Test
  void aSourceWithoutNumbersMayBeUnknownUntilTheNodesOwnEntriesHaveExpired() {
    EntryAttributes numbered = new EntryAttributes(null, Identity.of("till", 1), null);
    var peer = node.network.join("b");
    peer.write(batch -> batch.append(new NewEntry("s", "a/b", new byte[1], numbered)));
    RetainingNode.append(peer, "s", 300);
    node.network.settle();
    assertEquals("null", sourceWarnings("new", "s"));
    node.keepOnly("s", 10);
    assertEquals("[\"source-may-be-unknown\"]", sourceWarnings("new", "s"));
    assertEquals("null", sourceWarnings("till", "s"));
    assertEquals("null", sourceWarnings("new", "other"));
    node.append("s", 300);
    node.network.clean();
    assertEquals("null", sourceWarnings("new", "s"));
  }

  private String sourceWarnings(String source, String stream) {
    SourceView view = new SourceView(Rights.ALL, null, stream);
    return String.valueOf(
        StreamJson.source(node.data.streams(), view, source).build().get("warningCodes"));
  }

  private void join(String group, long from) {
    node.local.write(
        batch ->
            Groups.put(batch, group, new Groups.Options(List.of("s"), 1, from, null, 1, null)));
    node.local.write(batch -> Members.renew(batch, group, "m", Set.of()));
  }

  private JsonObject poll(String body) {
    return poll(body, null);
  }

  private JsonObject poll(String body, String partial) {
    Poll poll =
        PollPages.open(
            node.data,
            null,
            node.network::time,
            Rights.ALL,
            "g",
            "m",
            new PollPages.Query(null, null, null, partial),
            GroupFields.body(bytes(body)));
    return parse(PollPages.read(poll)).asJsonObject();
  }

  private <T> T progress(Function<Progress, T> change) {
    String epoch = node.data.groups().get("g").epoch().toString();
    return node.local.write(
        batch -> change.apply(node.data.groups().progress(batch, "g", epoch, "m")));
  }

  private void passAll(FailedEntry... parked) {
    progress(p -> p.checkpoint(0, node.local.state().version(), List.of(), List.of(parked), 0));
  }

  private boolean isOverrun(String group) {
    return groups.one(group).build().getBoolean("overrun", false);
  }

  private int lag() {
    return groups.one("g").build().getJsonObject("lag").getInt("entries");
  }

  @Test
  void anOverrunGroupContinuesAtTheCutOnlyOnRequest() {
    join("g", 0);
    join("recent", node.append("s", 2100).get(2095).timestamp());
    assertEquals(2100, lag());
    assertFalse(isOverrun("g"));
    node.keepOnly("s", 800);
    join("new", 0);
    assertEquals(2100 - 1280, lag());
    assertEquals(
        List.of(true, false, false), Stream.of("g", "recent", "new").map(this::isOverrun).toList());
    problem("cursor-expired", () -> poll(""));
    JsonObject page = poll("", "true");
    assertTrue(page.getBoolean("overrun"));
    assertEquals(1280, first(page).getInt("sequence"));
    assertTrue(first(page).containsKey("expired"));
    passAll();
    assertFalse(isOverrun("g") || poll("").containsKey("overrun"));
  }

  @Test
  void liftingTheHardLimitDoesNotHideAnOverrun() {
    join("g", 0);
    node.append("s", 2100);
    node.keepOnly("s", 800);
    node.patch("s", "{'hardLimit':null}", "true");
    assertTrue(isOverrun("g"));
    problem("cursor-expired", () -> poll(""));
    passAll();
    assertFalse(isOverrun("g"));
  }

  @Test
  void aCursorThatPassesOnlyCutEntriesIsStored() {
    join("g", 0);
    node.append("s", 256);
    node.patch("s", "{'hardLimit':{'bytes':1}}", "true");
    node.network.clean();
    assertEquals(0, lag());
    assertTrue(isOverrun("g"));
    passAll();
    assertFalse(isOverrun("g"));
  }

  @Test
  void entriesThatGoWhileAMemberHandlesThemCanBeParkedAndTheirReplaysEnd() {
    join("g", 0);
    List<Entry> entries = node.append("s", 300);
    EntryRef cut = EntryRef.of(entries.get(0));
    EntryRef expired = EntryRef.of(entries.get(256));
    node.keepOnly("s", 10);
    problem("merge-conflict", () -> progress(p -> p.fail(cut, "bad")));
    passAll(FailedEntry.of(cut, 1, "bad", 1, true), FailedEntry.of(expired, 1, "bad", 1, true));
    JsonArray parked = groups.parked("g", null, null).build().getJsonArray("items");
    assertFalse(parked.getJsonObject(0).containsKey("sequence"));
    assertTrue(parked.getJsonObject(1).containsKey("expired"));

    JsonObject at = poll("");
    JsonObject page =
        poll(
            "{'epoch':%s,'cursors':%s,'replay':['%s','%s']}"
                .formatted(at.get("epoch"), at.get("cursors"), cut, expired));
    assertEquals(2, page.getJsonArray("replayed").size());
    assertEquals(expired.toString(), first(page).getString("ref"));
    assertTrue(page.getBoolean("overrun"));
  }
}
