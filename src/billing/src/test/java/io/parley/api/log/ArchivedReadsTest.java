package io.parley.api.log;

import static io.parley.api.log.RetainingNode.bytes;
import static io.parley.api.log.RetainingNode.first;
import static io.parley.api.log.RetainingNode.parse;
import static io.parley.api.log.RetainingNode.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.api.group.GroupFields;
import io.parley.api.group.GroupReads;
import io.parley.api.group.GroupRequest;
import io.parley.api.group.MemberWrites;
import io.parley.api.group.PollPages;
import io.parley.api.http.JsonFields;
import io.parley.api.stream.EventSource;
import io.parley.api.stream.FeedCursor;
import io.parley.app.erasure.http.ErasureWrites;
import io.parley.archive.MemoryObjects;
import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.group.Groups;
import io.parley.group.Members;
import io.parley.node.group.GroupLag;
import io.parley.persistence.query.LogPage;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.Identity;
import io.parley.replica.LogStart;
import io.parley.replica.NewEntry;
import io.parley.retention.CleanerStatus;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stream "s" has 1000 entries, of which three blocks move to the archive. */
class ArchivedReadsTest {
  private static final int MOVED = 3 * LogStart.BLOCK;
  private static final String POLICY = "{'archive':{'entries':1}}";

  private ArchivingNode node = new ArchivingNode("a", new MemoryObjects());
  private final Origin origin = node.state().current();
  private List<Entry> entries = List.of();

  private void archive(boolean cut) {
    node.append("kept", cut ? 0 : LogStart.BLOCK);
    entries = node.append("s", 1000);
    node.patch(POLICY, null);
    node.run(60);
    assertEquals(cut ? MOVED : 0, node.store.firstSequence(origin));
  }

  private JsonObject stream() {
    return StreamJson.one(node.data, CleanerStatus.IDLE, Rights.ALL, "s").build();
  }

  private VersionVector after(int position) {
    return VersionVector.EMPTY.with(origin, entries.get(position).version());
  }

  private JsonObject lag(VersionVector cursor, EntryFilter filter) {
    return parse(
            FeedPages.lag(
                node.data.wholeLog(),
                node.data.feed(),
                cursor,
                filter,
                () ->
                    node.store
                        .index()
                        .headers(filter, origin, cursor.get(origin), Long.MAX_VALUE, 2000)
                        .size(),
                node.time()))
        .asJsonObject();
  }

  private void join(int partitions, long from) {
    node.turn(
        batch ->
            Groups.put(
                batch, "g", new Groups.Options(List.of("s"), partitions, from, null, 1, null)));
    node.turn(batch -> Members.renew(batch, "g", "m", Set.of()));
  }

  private JsonObject poll(String body) {
    return parse(
            PollPages.read(
                PollPages.open(
                    node.data,
                    null,
                    node::time,
                    Rights.ALL,
                    "g",
                    "m",
                    new PollPages.Query("100", null, null, null),
                    GroupFields.body(bytes(body)))))
        .asJsonObject();
  }

  private GroupRequest request(JsonObject page, String fields) {
    return new GroupRequest(
        node.data,
        Rights.ALL,
        "g",
        GroupFields.body(bytes("{'epoch':" + page.get("epoch") + "," + fields + "}")),
        null);
  }

  private void acknowledge(JsonObject page) {
    MemberWrites.acknowledge(request(page, "'cursors':" + page.get("cursors")), "m")
        .toCompletableFuture()
        .join();
  }

  private GroupLag.Lag groupLag() {
    return node.data.groupLag().of(node.data.groups().get("g")).total();
  }

  @Test
  void aPolicyNeedsAnArchiveButCanAlwaysBeRemoved() {
    RetainingNode without = new RetainingNode();
    assertTrue(
        problem("no-archive", () -> without.patch("s", POLICY, null))
            .getString("detail")
            .contains("parley.archive.url"));
    assertFalse(without.patch("s", "{'archive':null}", null).containsKey("archive"));
    for (String bad : List.of("true", "'P7D'", "{'age':'6M'}", "{'entries':0}", "{'days':1}")) {
      assertTrue(
          problem("invalid-request", () -> node.patch("{'archive':" + bad + "}", null))
              .getString("detail")
              .matches(".*(archive|days).*"),
          bad);
    }
  }

  @Test
  void theTotalsCountEachEntryOnceWhileItMoves() {
    node.patch(POLICY, null);
    node.patch("{'erasable':false}", null);
    for (int total = 5000; total <= 10_000; total += 5000) {
      node.append("s", 5000);
      for (int second = 0; second < 60; second++) {
        node.run(1);
        assertEquals(total, stream().getInt("entries"));
        assertEquals(2 * total, stream().getInt("bytes"));
      }
    }
    assertEquals(parse(bytes("{'entries':9984,'bytes':19968}")), stream().get("archived"));
    assertEquals(
        stream(),
        first(
            StreamJson.list(node.data, CleanerStatus.IDLE, Rights.ALL, List.of(), null, null)
                .build()));
  }

  @Test
  void aNewNodeServesAStreamThatOnlyTheArchiveHas() {
    node.append("s", MOVED);
    node.patch("{'archive':{'bytes':1}}", null);
    node.run(60);
    node.patch("{'archive':null}", null);
    JsonObject totals = stream();
    node = node.join();
    assertEquals(Set.of(), node.data.streams().all().keySet());
    assertEquals(totals, stream());
    problem("confirmation-required", () -> node.patch("{'retention':{'age':'PT1S'}}", null));
    join(1, 0);
    assertEquals(MOVED, groupLag().entries());
    acknowledge(poll(""));
    assertEquals("k100", first(poll("")).getString("key"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRetentionThatReachesOnlyTheArchiveNeedsConfirmation(boolean cut) {
    archive(cut);
    node.objects.down = true;
    Map.of("'entries':999", 1, "'entries':600", 400, "'bytes':1999", 1, "'age':'PT1S'", 1000)
        .forEach(
            (limit, least) -> {
              JsonObject refusal =
                  problem(
                      "confirmation-required",
                      () -> node.patch("{'retention':{" + limit + "}}", null));
              assertEquals(least, refusal.getInt("entries"), limit);
              assertEquals(MOVED, refusal.getInt("archived"));
            });
    assertTrue(
        node.patch("{'hardLimit':{'entries':1000,'bytes':2000,'age':'P1D'}}", null)
            .containsKey("archive"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aGroupReadsEverythingOnceAndItsLagFalls(boolean cut) {
    archive(cut);
    join(3, 0);
    assertEquals(!cut, groupLag().exact());
    for (int done = 0; done < 1000; done += 100) {
      assertEquals(1000 - done, groupLag().entries());
      JsonObject page = poll("");
      assertEquals("k" + done, first(page).getString("key"));
      assertFalse(page.containsKey("overrun"));
      acknowledge(page);
    }
    assertEquals(new GroupLag.Lag(0, 0, true), groupLag());
    node.turn(
        batch -> {
          Groups.rewind(batch, "g", entries.get(300).timestamp(), false);
          return Members.renew(batch, "g", "m", Set.of());
        });
    assertEquals(700, groupLag().entries());
    assertEquals("k300", first(poll("")).getString("key"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anArchivedEntryIsParkedAndReplayed(boolean cut) {
    archive(cut);
    join(2, 0);
    JsonObject page = poll("");
    // In a block that the poll has not cached.
    Entry failing = entries.get(700);
    EntryRef ref = EntryRef.of(failing);
    MemberWrites.fail(request(page, "'ref':'" + ref + "'"), "m").toCompletableFuture().join();
    JsonObject parked =
        first(new GroupReads(node.data, Rights.ALL).parked("g", null, null).build());
    assertEquals("k700", parked.getString("key"));
    assertFalse(parked.containsKey("archived"));

    IntFunction<JsonObject> replay =
        partition ->
            poll(
                "{'epoch':%s,'cursors':{'%d':'%s'},'replay':['%s']}"
                    .formatted(page.get("epoch"), partition, FeedCursor.encode(after(999)), ref));
    JsonObject replayed = replay.apply(parked.getInt("partition"));
    assertEquals("k700", first(replayed).getString("key"));
    assertFalse(replayed.containsKey("overrun"));
    problem("invalid-request", () -> replay.apply(1 - parked.getInt("partition")));
  }

  @Test
  void aParkedRefShowsNothingOfAnotherStream() {
    archive(true);
    EntryRef foreign = EntryRef.of(entries.get(700));
    node.turn(
        batch ->
            Groups.put(batch, "g", new Groups.Options(List.of("own"), 1, 0, null, null, null)));
    node.turn(batch -> Members.renew(batch, "g", "m", Set.of()));
    JsonObject page = poll("");
    node.turn(
        batch ->
            node.data
                .groups()
                .progress(batch, "g", page.getString("epoch"), "m")
                .checkpoint(
                    0, after(999), List.of(), List.of(FailedEntry.of(foreign, 1, "", 0, true)), 0));
    Rights rights = RightsFormat.parse("readStreams=own readNames=g writeNames=g");
    assertEquals(
        Set.of("ref", "tries", "error", "partition", "time", "replay", "origin"),
        first(new GroupReads(node.data, rights).parked("g", null, null).build()).keySet());

    node.turn(batch -> Groups.requestReplay(batch, "g", null, false));
    assertEquals(List.of(), poll("").getJsonArray("items"));
    problem(
        "merge-conflict", () -> MemberWrites.fail(request(page, "'ref':'" + foreign + "'"), "m"));
  }

  @Test
  void aWarningNamesOnlyReadableStreams() {
    archive(false);
    String warning = Layout.body(entries.get(0)) + " is missing";
    assertEquals(warning, Layout.hidingStreams(warning, "s"::equals));
    assertEquals(
        origin + "/bodies/*/0000000001 is missing", Layout.hidingStreams(warning, "t"::equals));
    assertEquals(
        origin + "/bodies/*/", Layout.hidingStreams(Layout.bodies(origin, "A.b-c"), "t"::equals));
  }

  @Test
  void anOutageFailsReadsButNeitherLagNorTheTail() {
    archive(true);
    join(1, 0);
    node.objects.down = true;
    assertEquals(
        "Archive memory: it is down",
        problem("archive-unavailable", () -> poll("")).getString("detail"));
    problem(
        "archive-unavailable",
        () -> FeedPages.read(node.data.feed(), after(9), EntryFilter.ALL, 1));
    EventSource.EventPage failed =
        new LogEvents(node.data.feed(), after(9), EntryFilter.ALL).next();
    assertTrue(failed.last());
    assertEquals("archive-unavailable", failed.events().get(0).marker());
    assertNull(failed.events().get(0).id());
    assertEquals(
        entries.subList(MOVED, 1000),
        node.data.feed().read(after(MOVED - 1), EntryFilter.ALL, 1000).entries());
    assertEquals(1000, groupLag().entries());
    assertEquals(990, lag(after(9), EntryFilter.ALL).getInt("entries"));
    assertFalse(lag(after(MOVED - 1), EntryFilter.ALL).containsKey("estimated"));
    assertEquals(
        50,
        lag(
                after(9),
                new EntryFilter(
                    List.of(), null, entries.get(100).timestamp(), entries.get(150).timestamp()))
            .getInt("entries"));
    assertTrue(
        lag(after(9), new EntryFilter(List.of(), "k20", 0, Long.MAX_VALUE))
            .getBoolean("estimated"));

    node.objects.down = false;
    assertEquals(
        after(0),
        new LogEvents(node.data.feed(), VersionVector.EMPTY, EntryFilter.ALL)
            .next()
            .events()
            .get(0)
            .id());
    assertEquals(
        entries.subList(10, 1000),
        node.data.feed().read(after(9), EntryFilter.ALL, 1000).entries());
  }

  @Test
  void aCursorExpiresOnlyWhereTheArchiveEnds() {
    archive(true);
    node.patch("{'retention':{'entries':700}}", "true");
    node.run(60);
    assertEquals(
        FeedCursor.encode(after(255)) + ".new",
        problem(
                "cursor-expired",
                () -> FeedPages.read(node.data.feed(), after(9), EntryFilter.ALL, 1))
            .getString("first"));
    assertEquals(256, problem("expired", () -> erase(9)).getInt("firstSequence"));
    assertEquals(700, stream().getInt("entries"));
  }

  private JsonObject erase(int position) {
    return node.commit(
        node.erasures()
            .eraseEntry(origin.toString(), "" + entries.get(position).sequence(), "asked", null)
            .write());
  }

  private JsonObject eraseKey(String fields) {
    return node.commit(
        node.erasures()
            .eraseKey(
                JsonFields.parse(
                    bytes("{'reason':'asked'," + fields + "}"), ErasureWrites.KEY_FIELDS),
                null)
            .write());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anErasureReachesTheArchive(boolean cut) {
    archive(cut);
    JsonObject result = erase(700);
    assertEquals(1, result.getInt("entries"));
    assertTrue(result.getBoolean("more"));
    assertEquals(0, erase(700).getInt("entries"));
    assertFalse(erase(999).getBoolean("more"));
    assertTrue(eraseKey("'key':'k701'").getBoolean("more"));
    assertFalse(eraseKey("'key':'k702','stream':'other'").getBoolean("more"));
    assertEquals(
        List.of(false, false, true),
        node.data.feed().read(after(699), EntryFilter.ALL, 3).entries().stream()
            .map(Entry::hasBody)
            .toList());
    node.run(60);
    String object =
        new String(
            node.objects.contents().get(Layout.body(entries.get(700))).bytes(),
            StandardCharsets.ISO_8859_1);
    assertEquals(
        List.of("k702"), Stream.of("k700", "k701", "k702").filter(object::contains).toList());
    node.patch("{'erasable':false}", null);
    problem("erasure-forbidden", () -> erase(5));
  }

  @Test
  void headersAreFoundBelowTheCut() {
    archive(true);
    for (int position : List.of(10, MOVED - 1, MOVED)) {
      assertEquals(
          List.of(entries.get(position).stamp()),
          node
              .data
              .wholeLog()
              .index()
              .headers(
                  EntryFilter.ALL, origin, entries.get(position - 1).version(), Long.MAX_VALUE, 1)
              .stream()
              .map(Entry::stamp)
              .toList());
    }
  }

  @Test
  void erasedEntriesCountNeitherInTheTotalsNorTowardsARetention() {
    node.append("s", 500);
    node.append("s", 500);
    IntStream.range(0, 20).forEach(i -> eraseKey("'key':'k" + i + "'"));
    node.patch(POLICY, null);
    node.run(60);
    assertEquals(960, stream().getInt("entries"));
    assertEquals(MOVED - 40, stream().getJsonObject("archived").getInt("entries"));
    eraseKey("'key':'k100'");
    node.run(20);
    assertEquals(958, stream().getInt("entries"));
    assertEquals(2 * 958, stream().getInt("bytes"));
    node.patch("{'retention':{'entries':700}}", "true");
    node.run(60);
    assertEquals(700, stream().getInt("entries"));
    assertEquals(
        700,
        node
            .data
            .feed()
            .read(node.data.wholeLog().first(EntryFilter.ALL), EntryFilter.ALL, 1000)
            .entries()
            .stream()
            .filter(Entry::hasBody)
            .count());
  }

  @Test
  void anArchivedCopyIsErasedWithItsEntry() {
    NewEntry sale =
        new NewEntry("s", "a/b", new byte[1], new EntryAttributes(null, Identity.of("id"), null));
    node.turn(batch -> List.of(batch.append(sale), batch.append(sale)));
    entries = node.append("s", 1000);
    node.patch(POLICY, null);
    node.run(200);
    assertEquals(MOVED, node.store.firstSequence(origin));
    assertEquals(
        2,
        node.commit(node.erasures().eraseEntry(origin.toString(), "0", "asked", null).write())
            .getInt("entries"));
  }

  @Test
  void aRewriteThatTheStoreDamagesLosesNoOtherBody() {
    archive(true);
    String key = Layout.body(entries.get(700));
    node.objects.upload =
        (name, bytes) -> {
          node.objects.down = name.equals(key);
          return name.equals(key) ? new byte[9] : bytes;
        };
    erase(700);
    node.run(5);
    assertEquals(9, node.objects.contents().get(key).bytes().length);
    node.objects.upload = (name, bytes) -> bytes;
    node.objects.down = false;
    node.run(60);
    assertEquals(
        List.of(true, false, true),
        node.data.feed().read(after(698), EntryFilter.ALL, 3).entries().stream()
            .map(Entry::hasBody)
            .toList());
    assertEquals(List.of(), node.objects.list(Layout.spares(origin), "", 1));
  }

  @Test
  void aListEndsAtItsByteLimit() {
    archive(false);
    LogPage stored =
        new LogPage(
            node.store.entries(origin, entries.get(0).version(), Long.MAX_VALUE, 10, 1 << 20),
            false);
    assertTrue(stored.entries().get(0).isArchived());
    assertEquals(new LogPage(entries.subList(1, 4), true), node.data.wholeLog().resolve(stored, 5));
    assertEquals(
        new LogPage(entries.subList(1, 11), false), node.data.wholeLog().resolve(stored, 20));
  }

  @Test
  void aDuplicateIsRecognisedWithoutTheArchive() {
    List<NewEntry> entry =
        List.of(
            new NewEntry(
                "s", "a/b", new byte[1], new EntryAttributes(null, Identity.of("till", 1), null)));
    node.data.log().append(entry, null).toCompletableFuture().join();
    archive(false);
    node.run(200);
    assertTrue(node.store.entries(origin, 0, Long.MAX_VALUE, 1, 1).get(0).isArchived());
    node.objects.down = true;
    assertTrue(node.data.log().append(entry, null).toCompletableFuture().join().get(0).duplicate());
  }
}
