package io.parley.app.view.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import io.parley.crdt.InvalidInputException;
import io.parley.local.LocalNetwork;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.UnknownNameException;
import io.parley.replica.CellKinds;
import io.parley.replica.EntryFilter;
import io.parley.replica.ErasureCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.StoreException;
import io.parley.replica.StreamPattern;
import io.parley.retention.StreamPolicy;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ViewsTest {
  private static final String LATEST =
      "{'streams':['s.*'],'fields':{'f':'/f'},'values':{'last':{'latest':'/v'}}}";

  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  private final ViewNode node = ViewNode.inMemory("a", network);

  private List<List<String>> values(String query) {
    return node.totals("v", query, 100).stream().map(Total::values).toList();
  }

  private ErasureCell erase(String key) {
    node.erase(key);
    return node.data.retention().erasures().get(0);
  }

  private void appendMany(int count) {
    node.local.write(
        batch -> {
          for (int i = 0; i < count; i++) {
            batch.append(ViewNode.entry("s.a", "ann", null, "{'v':'secret'}"));
          }
          return true;
        });
  }

  @Test
  void aReaderSeesEveryWriteWithoutTheBackgroundTask() {
    node.define("v", LATEST);
    node.append("s.a", null, null, "{'v':'new'}");
    TotalsQuery query = node.parser("v", "").totals(EntryFilter.ALL);
    var result = node.views.get("v").read(false, reader -> reader.totals(query, null, 10));
    assertEquals(List.of("new"), result.value().items().get(0).values());
    assertFalse(result.partial());
  }

  @Test
  void aNewViewShowsItsProgress() {
    appendMany(3000);
    node.define("v", LATEST);
    assertTrue(node.views.advance());
    ViewStatus filling = node.views.get("v").status(stream -> true);
    assertEquals(ViewStatus.State.FILLING, filling.state());
    // The definition and the record of its change count as writes too.
    assertEquals(3002 - filling.counts().entries(), filling.lag());
    assertEquals(1 / 3.0, filling.progress(), 0.1);
    node.finishViews();
    ViewStatus ready = node.views.get("v").status(stream -> true);
    assertEquals(ViewStatus.State.READY, ready.state());
    assertEquals(3000, ready.counts().entries());
  }

  @Test
  void aViewThatCannotAdvanceFailsItsReadsUnlessTheyMayBePartial() {
    node.define("v", LATEST);
    node.finishViews();
    node.append("s.a", null, null, "{'v':1}");
    ErasureCell erasure = erase("nobody");
    node.restartViews();
    View view = node.views.get("v");
    node.searching =
        () -> {
          throw new StoreException("the read has failed", null);
        };
    var behind = assertThrows(ViewBehindException.class, () -> view.read(false, reader -> 0));
    assertTrue(behind.getMessage().contains("the read has failed"), behind.getMessage());
    assertEquals(List.of("view \"v\": the read has failed"), node.views.warnings());
    assertTrue(view.read(true, reader -> 0).partial());
    node.finishViews();
    assertTrue(node.views.hasApplied(erasure));
    node.searching = () -> {};
    assertEquals(List.of(List.of("1")), values(""));
    assertEquals(List.of(), node.views.warnings());
  }

  @Test
  void anErasureWaitsUntilNoRowOrSumHasItsData() {
    node.define("v", LATEST);
    node.append("s.a", "bob", null, "{'v':'public'}");
    appendMany(3000);
    node.finishViews();
    node.views.flush();
    assertTrue(node.stores("secret"));
    ErasureCell erasure = erase("ann");
    assertTrue(node.views.advance());
    assertFalse(node.views.hasApplied(erasure));
    node.restartViews();
    node.finishViews();
    assertTrue(node.views.hasApplied(erasure));
    assertFalse(node.stores("secret"));
    assertEquals(List.of(List.of("public")), values(""));
  }

  @Test
  void anErasureAlsoWaitsForTheRowsOfADeletedView() {
    node.define("v", LATEST);
    appendMany(3000);
    node.finishViews();
    node.views.flush();
    node.write(node.views.deleting("v"));
    ErasureCell erasure = erase("ann");
    node.restartViews();
    assertFalse(node.views.hasApplied(erasure));
    node.finishViews();
    assertTrue(node.views.hasApplied(erasure));
    assertEquals(Map.of(), node.segments.sizes());
    assertThrows(UnknownNameException.class, () -> node.views.get("v"));
  }

  @Test
  void aChangedDefinitionIsBuiltAgainAndAnEqualOneIsNotWritten() {
    node.define("v", LATEST);
    node.append("s.a", null, null, "{'v':'old','w':'new'}");
    View first = node.views.get("v");
    node.finishViews();
    node.views.flush();
    var before = node.state().version();
    node.define("v", LATEST);
    assertEquals(before, node.state().version());
    node.define("v", LATEST.replace("/v", "/w"));
    assertEquals(List.of(List.of("new")), values(""));
    assertFalse(node.stores("old"));
    assertThrows(ViewBehindException.class, () -> first.read(true, reader -> 0));
  }

  @Test
  void eachNarrowingOfAnErasureBeginsABuildBecauseBodiesMayReturn() {
    node.define("v", LATEST);
    node.append("s.a", "bob", null, "{'v':1}");
    erase("ann");
    for (String spared : List.of("s.x", "s.y")) {
      node.finishViews();
      node.views.flush();
      assertTrue(node.stores("bob"));
      ErasureCell present = node.data.retention().erasures().get(0);
      node.local.write(batch -> batch.write(stamp -> present.sparing(List.of(spared), stamp)));
      assertEquals(List.of(List.of("1")), values(""));
      assertFalse(node.stores("bob"), "the new build has not been committed yet");
    }
  }

  @Test
  void i8AStepTakesFewerEntriesIfEachHasManyTerms() {
    node.define("v", LATEST);
    String wide = IntStream.range(0, 256).boxed().toList().toString();
    for (int i = 0; i < 100; i++) {
      node.append("s.a", "ann", null, "{'v':1,'f':" + wide + "}");
    }
    assertTrue(node.views.advance());
    long entries = node.views.get("v").status(stream -> true).counts().entries();
    assertTrue(entries > 0 && entries < 100, () -> entries + " entries");
  }

  @Test
  void freshEntriesComeFromMemoryUntilAnErasure() {
    node.define("v", LATEST);
    node.finishViews();
    int[] searches = {0};
    node.searching = () -> searches[0]++;
    node.append("s.a", "bob", null, "{'v':'fresh'}");
    assertEquals(List.of(List.of("fresh")), values(""));
    assertEquals(0, searches[0]);
    node.append("s.a", "ann", null, "{'v':'secret'}");
    erase("ann");
    network.clean();
    assertEquals(List.of(List.of("fresh")), values(""));
    assertNotEquals(0, searches[0]);
  }

  @Test
  void anErasureAlsoRemovesTheBytesOfRowsThatHaveExpired() {
    node.define("v", LATEST);
    for (int i = 0; i < 30; i++) {
      node.append("s.b", "bob", null, "{'v':'public'}");
    }
    node.append("s.a", "ann", null, "{'v':'secret'}");
    node.append("s.a", "bob", null, "{'v':'public'}");
    node.finishViews();
    node.views.flush();
    RetentionLimits one = new RetentionLimits(0, 1, 0);
    node.local.write(
        batch -> {
          new StreamPolicy("s.a", one, RetentionLimits.NONE, true).write(batch);
          return true;
        });
    network.clean();
    assertEquals(List.of(), node.search("v", "key=ann", 10));
    node.views.flush();
    assertTrue(node.stores("secret"));
    ErasureCell erasure = erase("ann");
    node.finishViews();
    assertTrue(node.views.hasApplied(erasure));
    assertFalse(node.stores("secret"));
  }

  @Test
  void theBackgroundWorkCommitsWithinSomeRounds() {
    node.define("v", LATEST);
    node.append("s.a", null, null, "{'v':'kept'}");
    for (int round = 0; round < 10; round++) {
      node.finishViews();
    }
    assertTrue(node.views.get("v").bytes() > 0);
    assertTrue(node.stores("kept"));
  }

  @Test
  void rightsApplyToEachRowAndSum() {
    node.define("v", "{'streams':['s.*']}");
    List.of("s.a", "s.b", "s.b").forEach(stream -> node.append(stream, "k", null, "{}"));
    EntryFilter rights = EntryFilter.ALL.inStreams(List.of(new StreamPattern("s.a")));
    View view = node.views.get("v");
    for (String text : List.of("", "by=key&window=month", "window=hour&key=k", "stream=s.*")) {
      TotalsQuery query = node.parser("v", text).totals(rights);
      var totals = view.read(false, reader -> reader.totals(query, null, 10)).value().items();
      assertEquals(List.of(List.of("1")), totals.stream().map(Total::values).toList());
      var found = view.read(false, reader -> reader.search(query.selection(), null, 10));
      assertEquals(1, found.value().items().size());
    }
  }

  @Test
  void definitionsOfALaterReleaseAreReported() {
    var cells = CellKinds.definitions();
    node.local.write(batch -> batch.write(at -> cells.cell(at, "view", "v", "{\"future\":1}")));

    node.finishViews();
    assertEquals(1, node.views.warnings().size());
    node.views.warnings().forEach(warning -> assertTrue(warning.contains("upgrade"), warning));
    assertThrows(ReplicationException.class, () -> node.views.get("v").read(true, reader -> 0));
  }

  @Test
  void wrongQueriesNameTheParameter() {
    node.define("v", LATEST);
    for (String query :
        List.of("by=g", "window=decade", "field.g=1", "values=x", "missing=g", "from=1.2.2027")) {
      String message = assertThrows(InvalidInputException.class, () -> values(query)).getMessage();
      assertTrue(message.startsWith(query.substring(0, query.indexOf('=')) + ": "), message);
    }
    TotalsQuery query = node.parser("v", "by=f").totals(EntryFilter.ALL);
    for (String after : List.of("?", "AAAA", "gAAAAAAAAAAB_____w8")) {
      assertThrows(
          InvalidInputException.class,
          () -> node.views.get("v").read(false, reader -> reader.totals(query, after, 10)));
    }
  }
}
