package io.parley.api.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.http.JsonFields;
import io.parley.api.response.DataWrite;
import io.parley.app.erasure.http.ErasureWrites;
import io.parley.app.statement.service.Statements;
import io.parley.app.view.service.ViewNode;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import io.parley.replica.NamedCell;
import io.parley.replica.RetentionLimits;
import io.parley.retention.StreamPolicy;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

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
    var closing = statements.close(a.views.get("v"), "2026-11", false, "root");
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
    assertEquals(2, result.getInt("entries"));
    assertJson(december, result, "unbilled");
    assertJson(
        "["
            + locked
            + ",{'view':'v','in':'entries','count':1,'erasable':true},"
            + "{'view':'v','in':'entries','field':'for','count':1,'erasable':true},"
            + "{'view':'v','in':'statements','count':1,'erasable':true},"
            + "{'view':'v','in':'statements','field':'for','count':1,'erasable':true}]",
        result,
        "remaining");

    result = eraseAnn(true);
    assertEquals(4, result.getInt("entries"));
    assertJson(december, result, "unbilled");
    assertJson("[" + locked + "]", result, "remaining");
    assertJson("[]", result, "incompleteViews");
    assertEquals(1, payloads(a).stream().filter(text -> text.contains("\"ann\"")).count());
    assertJson("[{'view':'v','period':'2026-11','entries':1}]", erase(late), "unbilled");
  }
}
