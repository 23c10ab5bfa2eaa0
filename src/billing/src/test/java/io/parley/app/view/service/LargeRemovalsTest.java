package io.parley.app.view.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.index.Backlog;
import io.parley.app.view.index.Tolerance;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.query.Selection;
import io.parley.local.LocalNetwork;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A view answers, and follows the log, while it removes the rows of an erased key. */
class LargeRemovalsTest {
  private final ViewNode node = ViewNode.inMemory("a", new LocalNetwork(1_800_000_000_000_000L, 1));

  private void fill(String more, int erased, int others) {
    node.define(
        "v", "{'streams':'s.*'," + more + "'values':{'n':{'count':true},'u':{'unique':'/u'}}}");
    node.local.write(
        batch -> {
          for (int i = 0; i < erased + others; i++) {
            batch.append(
                ViewNode.entry(
                    "s.a",
                    i < erased ? "ann" : "bob",
                    null,
                    i < erased ? "{'k':'ann','u':'secret'}" : "{'k':'ann','u':'x'}"));
          }
          return true;
        });
    node.finishViews();
    node.views.flush();
  }

  private <T> T read(Function<ViewReader, T> query) {
    return node.views
        .get("v")
        .read(false, new Tolerance(Backlog.MASKED, Long.MAX_VALUE, false), query)
        .value();
  }

  private String totals(String text) {
    var query = node.parser("v", text).totals(EntryFilter.ALL);
    return read(rows -> rows.totals(query, null, 1)).items().get(0).values().toString();
  }

  private long rows() {
    return node.views.get("v").status(stream -> true).counts().entries();
  }

  @Test
  void totalsAndSearchesLeaveOutExactlyTheRowsThatAwaitTheirRemoval() {
    fill("'period':'month',", 2000, 3);
    node.append("s.spared", "ann", null, "{'u':'x'}");
    assertEquals("[2004, 2]", totals(""));
    node.write(node.data.retention().erasingKey("ann", "s.a", "asked", null));
    node.append("s.a", "ann", null, "{'u':'x'}");
    assertEquals("[5, 1]", totals(""));
    assertEquals("[2, 1]", totals("key=ann"));
    assertEquals("[3, 1]", totals("key=bob"));
    assertEquals(5, read(rows -> rows.search(Selection.ALL, null, 100)).items().size());
    assertTrue(rows() > 1000, "The queries have not waited");
    assertEquals(5, node.views.get("v").read(false, reader -> rows()).value(), "Others do");
    assertEquals("[5, 1]", totals(""));
  }

  @Test
  void aKeyFromThePayloadIsNotMistakenForTheErasedOne() {
    fill("'key':'/k',", 1100, 3);
    node.erase("ann");
    assertEquals("[3, 1]", totals("key=ann"));
  }

  @Test
  void anotherThreadReadsNewEntriesWhileThePurgeDeletesFiles() {
    fill("", 1, 20);
    node.erase("ann");
    List<String> seen = new ArrayList<>();
    node.sweeping =
        () -> {
          node.sweeping = () -> {};
          node.append("s.a", "bob", null, "{'u':'x'}");
          seen.add(
              CompletableFuture.supplyAsync(() -> totals(""))
                  .orTimeout(1, TimeUnit.MINUTES)
                  .join());
        };
    node.finishViews();
    assertEquals(List.of("[21, 1]"), seen);
    assertTrue(node.views.hasApplied(node.data.retention().erasures().get(0)));
    assertFalse(node.stores("secret"));
  }

  @Test
  void neitherARestartNorAnErasedEntryMakesQueriesWait() {
    fill("'period':'month',", 4000, 3);
    Entry single = node.append("s.a", "bob", null, "{'u':'x'}");
    node.finishViews();
    node.views.flush();
    node.erase("ann");
    node.eraseAlone(single);
    node.restartViews();
    assertEquals("[3, 1]", totals(""));
    assertTrue(rows() > 1000, "The query has not waited");
  }
}
