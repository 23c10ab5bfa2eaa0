package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.app.erasure.service.AssessedErasures;
import io.parley.app.erasure.service.Impact;
import io.parley.app.erasure.service.KeyRequest;
import io.parley.app.erasure.service.Scans;
import io.parley.app.statement.Records;
import io.parley.app.statement.Summary;
import io.parley.app.view.EventTime;
import io.parley.app.view.query.Selection;
import io.parley.app.view.query.Slice;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.retention.ErasureForbiddenException;
import jakarta.json.JsonObjectBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an erasure finds in a view whose key is in the payload, and what it says beforehand. */
class ErasureImpactTest extends SalesFixture {
  @BeforeEach
  void defineView() {
    define(
        "{'streams':'use.*','time':'/t','rules':3,'period':'month','key':'/who','fields':{'for':'/for'},'values':{'n':{'sum':'/n'},'note':{'latest':'/note','optional':true}}}");
    sell("'who':'bob','n':5,'note':'plain'");
  }

  private Entry sell(String members) {
    return sell(null, members);
  }

  private Entry sell(String key, String members) {
    return a.node.append("use.a", key, null, "{'t':'2027-01-05T10:00:00Z'," + members + "}");
  }

  private AssessedErasures erasures() {
    a.advance();
    return new AssessedErasures(
        a.node.data, a.node.views, a.statements, new Scans(Duration.ofDays(1)));
  }

  private Impact eraseKey(String key, String stream, boolean mentions) {
    AssessedErasures.Assessed erasure =
        erasures().ofKey(new KeyRequest(key, stream, mentions), "asked", null);
    a.node.write(erasure.write());
    pass(Duration.ZERO);
    return erasure.impact();
  }

  private Map<Impact.ViewPeriod, Long> staysInTotals(Entry entry) {
    return erasures()
        .ofEntry(a.node.data.retention().targets().target(EntryRef.of(entry)), "asked", null)
        .impact()
        .staysInTotals();
  }

  private List<Entry> entriesWith(String text) {
    return a
        .node
        .store
        .entries(a.node.state().current(), 0, Long.MAX_VALUE, 1000, Long.MAX_VALUE)
        .stream()
        .filter(
            one ->
                one.hasBody() && new String(one.payload(), StandardCharsets.UTF_8).contains(text))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'who':'annika','n':'1,5'",
        "'who':'bob','for':['annika']",
        "'who':{'name':'annika'},'n':1",
        "'who':'annika','n':"
      })
  void aRejectedEntryIsNamedAndErased(String members) {
    sell("other", members);
    sell("'who':'cyrus','n':'1,5'");
    assertEquals(List.of(1L), List.copyOf(eraseKey("annika", null, false).remaining().values()));
    assertEquals(Map.of(), eraseKey("annika", null, true).remaining());
    assertEquals(List.of(), entriesWith("annika"));
    assertEquals(1, entriesWith("cyrus").size());
  }

  @Test
  void aLinkCountsOnlyItsOwnRejectedEntries() {
    sell("'who':'annika','n':'1,5'");
    sell("'who':'bob','n':'1,5'");
    a.advance();
    Selection link = Selection.of(stream -> true, new Slice(Set.of("annika"), Set.of()));
    assertEquals(1, a.books().read(EventTime.MAX, rows -> rows.omitted(link)).rejected());
  }

  @ParameterizedTest
  @ValueSource(strings = {"annika", "her employer"})
  void theLatestTextGoesWithItsLine(String payer) {
    sell("annika", "'who':'%s','n':7,'note':'private'".formatted(payer));
    assertEquals(List.of("12", "private"), close(JANUARY).figures().values());
    assertEquals(Map.of(), eraseKey("annika", null, true).remaining());
    assertEquals(List.of(), entriesWith("private"));
    assertNull(a.books().chain().all().get(0).summary().figures().values().get(1));
  }

  @Test
  void aStoredSummaryThatHoldsTheTextIsNamed() {
    sell("'who':'annika','n':7,'note':'private'");
    Summary summary = close(JANUARY);
    JsonObjectBuilder released =
        summary
            .json()
            .remove("latestIn")
            .add(
                "values",
                Records.values(
                    summary.heading().definition().values(), summary.figures().values()));
    a.node.local.write(batch -> batch.append(StatementWriter.entry(VIEW, null, released)));
    assertEquals(Map.of(), eraseKey("bob", null, true).remaining());
    assertEquals(
        Map.of(new Impact.Place(VIEW, Impact.Holder.SUMMARIES, "note", false), 1L),
        eraseKey("annika", null, true).remaining());
  }

  @ParameterizedTest
  @ValueSource(strings = {"entry", "stream", "mentions"})
  void theLineOfAKeyWithALineBreakCanBeErased(String how) {
    sell("'who':'annika\\n','n':7");
    close(JANUARY);
    expire("use.a");
    Entry line = entriesWith("annika").get(0);
    switch (how) {
      case "entry" -> List.of(line, line).forEach(this::erase);
      case "stream" -> eraseKey("annika\n", line.stream(), false);
      default -> eraseKey("annika\n", null, true);
    }
    assertEquals(List.of(), entriesWith("annika"));
    assertEquals("5", total(a));
    assertEquals(!how.equals("mentions"), totals(a, "values=n").getBoolean("partial", false));
    assertThrows(ErasureForbiddenException.class, () -> erase(entriesWith("linesAfter").get(0)));
  }

  @Test
  void theNoticeOfAKeyWithALineBreakGoesToo() {
    a.node.write(
        a.node
            .apps
            .thresholds()
            .putting(a.node.views.get(VIEW), "plan", "{\"value\":\"n\",\"at\":6}"));
    a.node.append("use.a", null, null, "{'t':'2027-03-01T10:00:00Z','who':'annika\\n','n':7}");
    pass(Duration.ZERO);
    a.node.apps.notifier().advance();
    assertEquals(2, entriesWith("annika").size());
    eraseKey("annika\n", null, true);
    assertEquals(List.of(), entriesWith("annika"));
  }

  @Test
  void itSaysBeforehandWhichBilledEntriesReturnToTheTotals() {
    Entry alone = sell("'who':'bob','for':'x','n':1");
    Entry first = sell("'who':'cy','n':2");
    Entry second = sell("'who':'cy','n':3");
    sell("annika", "'who':'bob','n':7");
    close(JANUARY);
    Map<Impact.ViewPeriod, Long> one = Map.of(new Impact.ViewPeriod(VIEW, JANUARY), 1L);
    assertEquals(Map.of(), staysInTotals(alone));
    assertEquals(one, staysInTotals(first));
    erase(first);
    assertEquals(Map.of(), staysInTotals(second), "the last of its group");
    erase(second);
    assertEquals(one, eraseKey("annika", null, false).staysInTotals());
    assertEquals("6", total(a));
    expire("use.a");
    assertEquals("13", total(a));
  }

  @Test
  void anotherSpellingOfANumberIsNamedAndStays() {
    define("{'streams':'use.*','rules':3,'period':'month','key':'/who'}");
    sell("'who':42.0,'n':7,'note':'as a number'");
    sell("'who':'42.0','n':7,'note':'as a string'");
    assertEquals(
        Map.of(new Impact.Place("use.a", Impact.Holder.SPELLINGS, null, true), 1L),
        eraseKey("42.0", null, true).remaining());
    assertEquals(List.of(), entriesWith("as a string"));
    assertEquals(1, entriesWith("as a number").size());
  }

  @Test
  void aViewOfALaterReleaseDoesNotStopAnErasure() {
    var cells = CellKinds.definitions();
    a.node.local.write(
        batch -> batch.write(at -> cells.cell(at, "view", "later", "{\"future\":1}")));
    pass(Duration.ZERO);
    sell("'who':'annika','n':7");
    assertEquals(List.of(), List.copyOf(eraseKey("annika", null, true).incomplete()));
    assertEquals(List.of(), entriesWith("annika"));
  }

  @Test
  void theSummaryOfAnyViewLeavesItsLatestTextToTheLine() {
    define(
        "{'streams':'use.*','rules':1,'time':'/t','period':'month','key':'/who',"
            + "'values':{'note':{'latest':'/note'}}}");
    sell("'who':'annika','n':7,'note':'private'");
    assertEquals(List.of("private"), close(JANUARY).figures().values());
    assertEquals(Map.of(), eraseKey("annika", null, true).remaining());
    assertEquals(List.of(), entriesWith("private"));
  }
}
