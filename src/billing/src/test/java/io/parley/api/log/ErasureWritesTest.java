package io.parley.api.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.http.JsonFields;
import io.parley.api.problem.Confirmation;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.app.columns.StreamColumns;
import io.parley.app.erasure.http.ErasureWrites;
import io.parley.app.erasure.service.Scans;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.service.ViewNode;
import io.parley.crdt.VersionVector;
import io.parley.entry.PendingSearch;
import io.parley.local.LocalNetwork;
import io.parley.node.erasure.IncompleteSearches;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.ErasureCell;
import io.parley.replica.Identity;
import io.parley.replica.NamedCell;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an erasure takes besides its own entries, and what its result says about views. */
class ErasureWritesTest {
  private static final String SALES =
      "{'streams':'sales.*','time':'/t','period':'month','key':'/who','fields':{'for':'/for'}}";

  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  private final ViewNode a = ViewNode.inMemory("a", network);
  private final Statements statements = a.apps.statements();
  private final ErasureWrites erasures = new ErasureWrites(a.data, a.views, statements);

  private JsonObject commit(DataWrite<?> write) {
    return write.commit(null, a.data).toCompletableFuture().join().get().build();
  }

  private JsonObject erase(Entry entry) {
    return commit(
        erasures
            .eraseEntry(entry.origin().toString(), "" + entry.sequence(), "asked", null)
            .write());
  }

  private JsonObject eraseAnn(boolean mentions) {
    String json = "{\"key\":\"ann\",\"reason\":\"asked\",\"mentions\":" + mentions + "}";
    return commit(
        erasures
            .eraseKey(JsonFields.parse(json.getBytes(UTF_8), ErasureWrites.KEY_FIELDS), null)
            .write());
  }

  private static List<String> payloads(ViewNode node) {
    return node.state().origins().keySet().stream()
        .flatMap(origin -> node.store.entries(origin, 0, Long.MAX_VALUE, 1000, 1 << 20).stream())
        .filter(Entry::hasBody)
        .map(entry -> new String(entry.payload(), UTF_8))
        .sorted()
        .toList();
  }

  private Entry sell(String stream, String key, String month, String who, String recipient) {
    return a.append(
        stream,
        key,
        null,
        "{'t':'%s-05T10:00:00Z','who':'%s','for':'%s'}".formatted(month, who, recipient));
  }

  private static void assertJson(String expected, JsonObject result, String field) {
    assertEquals(expected, result.get(field).toString().replace('"', '\''));
  }

  @Test
  void equalCopiesGoEvenBeyondTheIdRetentionButAConflictStays() {

    a.data
        .wholeLog()
        .local()
        .identities()
        .policy()
        .retain(Duration.ofMinutes(1), VersionVector.EMPTY, VersionVector.EMPTY);
    Entry first = a.append("s", null, "id", "1");
    a.append("s", null, "id", "1");
    a.append("s", null, "id", "2");
    network.advanceTo(network.time() + TimeUnit.HOURS.toMicros(1));
    a.append("s", null, "id", "1");
    assertEquals(3, erase(first).getInt("entries"));
    assertEquals(List.of("2"), payloads(a));
  }

  @Test
  void theResultSaysThatTheCopiesOfAnExpiredEntryAreUnknown() {
    Entry first = a.append("s", null, "id", "1");
    limit(new RetentionLimits(1, 0, 0));
    for (int i = 0; i < 12; i++) {
      network.round();
    }
    limit(RetentionLimits.NONE);
    Entry again = a.append("s", null, "id", "1");
    assertEquals(List.of("1"), payloads(a), "the first has expired");

    assertTrue(erase(first).getBoolean("copiesUnknown", false));
    assertTrue(erase(first).getBoolean("copiesUnknown", false), "a retry is told too");
    assertEquals(List.of("1"), payloads(a));
    assertFalse(erase(again).containsKey("copiesUnknown"));
    assertEquals(List.of(), payloads(a));
  }

  private void limit(RetentionLimits hardLimit) {
    a.local.write(
        batch -> {
          new StreamPolicy("s", RetentionLimits.NONE, hardLimit, true).write(batch);
          return true;
        });
  }

  @Test
  void aCopyFromANodeThatWasCutOffGoesWhenItArrives() {
    ViewNode b = ViewNode.inMemory("b", network);
    network.settle();
    network.split(List.of(Set.of("a")));
    Entry first = a.append("s", null, "id", "1");
    b.append("s", null, "id", "1");
    b.append("s", null, "id", "2");
    erase(first);
    ErasureCell erasure = a.data.retention().erasures().get(0);
    assertFalse(a.data.retention().eraseLateCopies(erasure, VersionVector.EMPTY));
    network.split(List.of());
    network.settle();
    assertEquals(List.of("1", "2"), payloads(b));
    assertTrue(b.data.retention().eraseLateCopies(erasure, b.state().version()));
    network.settle();
    assertEquals(List.of("2"), payloads(a));
    NamedCell trace = a.store.named(CellKinds.records().kind(), "trace/" + erasure.entry()).get(0);
    assertEquals(0, CellKinds.records().value(trace).length, "no trace is left");
  }

  @Test
  void theResultNamesWhatRemainsAndWhatWasUnbilled() {
    a.define("v", SALES);
    sell("sales.a", "ann", "2026-11", "ann", "x");
    sell("sales.a", null, "2026-11", "bob", "ann");
    sell("sales.a", null, "2026-11", "cy", "x");
    var closing = statements.close(a.views.get("v"), "2026-11", false, false, "root");
    for (int i = 0; i < 100 && !closing.isDone(); i++) {
      network.round();
      a.finishViews();
      statements.advance();
    }
    assertTrue(closing.getNow(null).created());
    sell("sales.a", "ann", "2026-12", "other", "x");
    sell("sales.a", null, "2026-12", "ann", "x");
    sell("sales.locked", "ann", "2026-12", "ann", "x");
    Entry late = sell("sales.a", null, "2026-11", "cy", "x");
    a.local.write(
        batch -> {
          new StreamPolicy("sales.locked", RetentionLimits.NONE, RetentionLimits.NONE, false)
              .write(batch);
          return true;
        });
    String locked = "{'view':'v','in':'entries','count':1,'erasable':false}";
    String december = "[{'view':'v','period':'2026-12','entries':1}]";

    JsonObject result = eraseAnn(false);
    assertEquals(3, result.getInt("entries"));
    assertJson(december.replace(":1}", ":2}"), result, "unbilled");
    assertJson(
        "[{'view':'v','in':'entries','field':'for','count':1,'erasable':true},"
            + "{'view':'v','in':'statements','count':1,'erasable':true},"
            + "{'view':'v','in':'statements','field':'for','count':1,'erasable':true},"
            + locked
            + "]",
        result,
        "remaining");

    result = eraseAnn(true);
    assertEquals(3, result.getInt("entries"));
    assertJson("[]", result, "unbilled");
    assertJson("[" + locked + "]", result, "remaining");
    assertJson("[]", result, "incompleteViews");
    assertEquals(1, payloads(a).stream().filter(text -> text.contains("\"ann\"")).count());
    assertJson("[{'view':'v','period':'2026-11','entries':1}]", erase(late), "unbilled");
  }

  private static ErasureWrites.Prepared ofAnn(ErasureWrites node) {
    byte[] json = "{\"key\":\"ann\",\"reason\":\"asked\"}".getBytes(UTF_8);
    return node.eraseKey(JsonFields.parse(json, ErasureWrites.KEY_FIELDS), null);
  }

  private JsonObject confirmed(ErasureWrites.Prepared erasure, boolean partial) {
    return commit(erasure.write(new Confirmation(true), partial, null));
  }

  private ProblemKind refusal(ErasureWrites.Prepared erasure, boolean partial) {
    return assertThrows(RequestException.class, () -> confirmed(erasure, partial)).kind();
  }

  @Test
  void aLongSearchErasesNothingUntilRepeatedRequestsHaveFinishedIt() {
    ErasureWrites slow = new ErasureWrites(a.data, a.views, statements, new Scans(Duration.ZERO));
    a.append("s", null, null, "{'who':'ann'}");
    byte[] filler = "{}".getBytes(UTF_8);
    a.local.write(
        batch -> {
          for (int i = 0; i < 9000; i++) {
            batch.append(new NewEntry("s", "application/json", filler, EntryAttributes.NONE));
          }
          return true;
        });
    a.append("s", null, null, "{'who':'\\u0061nn'}");
    // The log has three pages.
    for (int page = 1; page < 3; page++) {
      assertThrows(RequestException.class, ofAnn(slow)::preview);
    }
    assertEquals(2, ofAnn(slow).preview().build().getInt("found"));
    a.append("s", null, null, "{'who':'ann'}");
    assertEquals(3, confirmed(ofAnn(slow), false).getInt("entries"));
    assertEquals(ProblemKind.BEHIND, refusal(ofAnn(slow), true), "a new request begins anew");
  }

  @Test
  void onlyMentionsNeedAllNodes() {
    ViewNode.inMemory("b", network);
    network.settle();
    network.split(List.of(Set.of("a")));
    for (int i = 0; i < 1000 && a.data.wholeLog().silentPeers().isEmpty(); i++) {
      network.round();
    }
    a.append("s", "ann", null, "1");
    assertEquals(1, confirmed(ofAnn(erasures), false).getInt("entries"));
    a.append("s", null, null, "{'who':'ann'}");
    assertEquals(ProblemKind.INCOMPLETE, refusal(ofAnn(erasures), false));
    assertTrue(confirmed(ofAnn(erasures), true).getBoolean("incomplete"));
    assertEquals(1, IncompleteSearches.stored(a.store).size());
    network.split(List.of());
    network.settle();
    assertFalse(confirmed(ofAnn(erasures), false).containsKey("incomplete"));
    assertEquals(List.of(), IncompleteSearches.stored(a.store));
  }

  @Test
  void aProtectedStreamMayKeepTheKeyButNotTheNameInAPayload() {
    a.local.write(
        batch -> {
          new StreamPolicy("audit", RetentionLimits.NONE, RetentionLimits.NONE, false).write(batch);
          return true;
        });
    a.append("audit", "ann", null, "{'action':'moved'}");
    a.append("s", "ann", null, "1");
    assertEquals(1, confirmed(ofAnn(erasures), false).getInt("entries"));
    a.append("audit", "ann", null, "{'user':'ann'}");
    assertEquals(ProblemKind.INCOMPLETE, refusal(ofAnn(erasures), false));
  }

  @Test
  void anEntryWhoseIdIsTheNameIsAMention() {
    a.append("s", null, "ann", "1");
    a.append("s", null, "bob", "2");
    assertEquals(1, confirmed(ofAnn(erasures), false).getInt("entries"));
    assertEquals(List.of("2"), payloads(a));
  }

  private void appendFrom(String source, String key, String payload) {
    var attributes = new EntryAttributes(key, Identity.of(source, 1), null);
    a.local.write(
        batch ->
            batch.append(new NewEntry("s", "text/plain", payload.getBytes(UTF_8), attributes)));
  }

  @Test
  void aSourceIsSearchedLikeAValue() {
    appendFrom("ann", null, "1");
    appendFrom("joann", null, "2");
    appendFrom("phone of mary ann", "mary ann", "3");
    assertEquals(1, confirmed(ofAnn(erasures), false).getInt("entries"));
    assertEquals(List.of("2", "3"), payloads(a));
    appendFrom("phone of ann", null, "4");
    assertEquals(ProblemKind.INCOMPLETE, refusal(ofAnn(erasures), false));
    assertJson(
        "['this erases 1 entry of stream s with the name within a longer text in the id or source. Each goes as a whole, even if it is another customer's']",
        eraseAnn(true),
        "warnings");
    assertEquals(List.of("2", "3"), payloads(a));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keylessRowsOfANodeThatWasCutOffGoWhenTheyArrive(boolean byColumn) {
    ViewNode b = ViewNode.inMemory("b", network);
    if (byColumn) {
      byte[] columns = "{\"keyField\":\"who\"}".getBytes(UTF_8);
      a.local.write(batch -> batch.put(StreamColumns.register("s"), "application/json", columns));
    } else {
      a.define("v", "{'streams':'s','key':'/who'}");
    }
    network.settle();
    network.split(List.of(Set.of("a")));
    for (int i = 0; i < 1000 && a.data.wholeLog().silentPeers().isEmpty(); i++) {
      network.round();
    }
    a.append("s", null, null, "{'who':'ann','n':1}");
    b.append("s", null, null, "{'who':'ann','n':2}");
    b.append("s", null, null, "{'who':'bob','for':'ann'}");
    assertEquals(
        1, commit(ofAnn(erasures).write(new Confirmation(false), false, null)).getInt("entries"));
    b.append("s", null, null, "{'who':'ann','n':3}");
    workForAWhile(a);
    assertTrue(PendingSearch.stored(a.store).after().isPresent(), "it waits for the other node");

    a.restartViews();
    network.split(List.of());
    workForAWhile(a);
    assertEquals(
        List.of("{\"who\":\"ann\",\"n\":3}", "{\"who\":\"bob\",\"for\":\"ann\"}"), payloads(b));
    assertTrue(PendingSearch.stored(b.store).after().isEmpty());
  }

  private void workForAWhile(ViewNode node) {
    for (int i = 0; i < 30; i++) {
      network.round();
      for (BooleanSupplier step : node.apps.components().work().values()) {
        var _ = step.getAsBoolean();
      }
    }
  }

  @Test
  void writesGoOnDuringTheSearchAndTheirRowsAreNotMissed() {
    a.define("v", "{'streams':'s','key':'/who'}");
    a.append("s", null, null, "{'who':'ann'}");
    a.reading =
        () -> {
          a.reading = () -> {};
          a.append("s", null, null, "{'who':'ann'}");
        };
    assertEquals(1, confirmed(ofAnn(erasures), false).getInt("entries"));
    workForAWhile(a);
    assertEquals(List.of(), payloads(a));
  }

  @Test
  void anEntryWhoseCopiesCannotBeFoundIsErasedOnlyInPart() {
    Entry first = a.append("s", null, "id", "1");
    limit(new RetentionLimits(1, 0, 0));
    for (int i = 0; i < 12; i++) {
      network.round();
    }
    for (int attempt = 0; attempt < 2; attempt++) {
      ErasureWrites.Prepared erasure =
          erasures.eraseEntry(first.origin().toString(), "" + first.sequence(), "asked", null);
      assertEquals(ProblemKind.INCOMPLETE, refusal(erasure, false));
      assertTrue(confirmed(erasure, true).getBoolean("incomplete"));
    }
  }
}
