package io.parley.app.threshold.service;

import static io.parley.app.threshold.service.ThresholdNode.STREAM;
import static io.parley.app.threshold.service.ThresholdNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.Disclosure;
import io.parley.access.ForbiddenException;
import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.access.Scope;
import io.parley.api.problem.RequestException;
import io.parley.app.threshold.http.ThresholdCalls;
import io.parley.app.view.EntryReader;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may read, write and count notices, and which thresholds are refused. */
class ThresholdAccessTest extends ThresholdFixture {
  private Caller caller(String streams) {
    return a.statements.admit(
        new Caller(
            "bob", Set.of(Role.READER), RightsFormat.parse("readStreams=" + streams), () -> true));
  }

  private boolean finds(EntryFilter filter) {
    return a.node.data.feed().read(VersionVector.EMPTY, filter, 100).entries().stream()
        .anyMatch(one -> one.stream().equals(STREAM));
  }

  private void assertReads(boolean expected, String streams) {
    Rights rights = caller(streams).rights();
    assertEquals(expected, finds(rights.narrow(EntryFilter.ALL)), streams);
    assertEquals(expected, rights.mayReadStream(STREAM), streams);
  }

  @Test
  void readingNeedsAllStreamsThatTheNoticesWereAbout() {
    use("acme", 10);
    expect(ACME);
    assertReads(false, "*.usage");
    assertReads(false, "_thresholds.**,use.a");
    assertReads(false, "use.*");
    assertReads(true, "_thresholds.usage,use.*");
    Caller listening = caller("_thresholds.usage,use.*");
    assertTrue(listening.rights().mayReadStream(STREAM) && listening.isCurrent());

    a.node.define(VIEW, DEFINITION.replace("use.*", "own"));
    assertFalse(listening.isCurrent());
    assertReads(false, "_thresholds.usage,own");
    assertReads(true, "_thresholds.usage,own,use.*");
  }

  @Test
  void nobodyForgesOrSuppressesANotice() {
    assertThrows(ForbiddenException.class, () -> Rights.ALL.requireAppend(STREAM));
    use("acme", 10);
    String id = new Notice(a.thresholds.of(VIEW).get(0), "acme", "2027-03").id().text();
    a.node.append("other", "acme", id, "{}");
    a.node.append(STREAM, "acme", id, "{}");
    EntryFilter notices = EntryFilter.ALL.inStreams(List.of(new StreamPattern(STREAM)));
    assertFalse(finds(notices));
    a.advance();
    assertTrue(finds(notices));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {"'*.usage' | 0", "'**' | 1", "'*.usage','_statements.*' | 0", "'_thresholds.*' | 1"})
  void aViewCountsNoticesOnlyIfItNamesThem(String streams, int entries) {
    a.node.define("other", "{'streams':[%s]}".formatted(streams));
    use("acme", 10);
    expect(ACME);
    assertEquals(entries, a.node.views.get("other").status(stream -> true).counts().entries());
  }

  @Test
  void noNewViewBillsTheStreamOfNoticesButAnEarlierStatementStillReadsIt() {
    String json = "{\"streams\":\"_thresholds.usage\",\"period\":\"month\"}";
    assertThrows(InvalidInputException.class, () -> a.node.define("other", json));
    Entry ofUser = a.node.append(STREAM, "acme", null, "{}");
    assertTrue(new EntryReader(ViewDefinition.parse(json)).read(ofUser).isPresent());
  }

  private String usage(String streams, String key, List<String> keys, List<String> sites) {
    return new ThresholdCalls(a.thresholds, caller(streams).rights().narrow(EntryFilter.ALL), VIEW)
        .usage(key, null, null, new Scope(List.of(VIEW), keys, sites, Instant.MAX))
        .build()
        .get("items")
        .toString()
        .replace('"', '\'');
  }

  @Test
  void aLinkSeesNoThresholdOfAHiddenValue() {
    use("acme", 3);
    var calls = new ThresholdCalls(a.thresholds, EntryFilter.ALL, VIEW);
    for (String value : List.of("n", "mean")) {
      var display = new Scope.Display(Disclosure.TOTALS, Map.of(VIEW, Set.of(value)), "", "");
      var link = new Scope(List.of(VIEW), List.of("acme"), List.of(), Instant.MAX, display);
      assertEquals(
          value.equals("n") ? 1 : 0,
          calls.usage(null, null, null, link).build().getJsonArray("items").size());
    }
  }

  @Test
  void aLinkSeesOnlyItsOwnUsage() {
    a.put("zeta-plan", "{'value':'n','at':5,'key':'zeta'}");
    use("acme", "2.50");
    use("zeta", 7);
    List<String> acme = List.of("acme");

    assertEquals(
        "[{'name':'plan','value':'n','at':'10','key':'acme','total':'2.50','crossed':false}]",
        usage("**", null, acme, List.of()));
    assertThrows(RequestException.class, () -> usage("use.a", null, acme, List.of()));
    assertEquals("[]", usage("**", null, acme, List.of("york")));
    assertEquals("[]", usage("**", "zeta", List.of(), List.of("york")));
    assertThrows(RequestException.class, () -> usage("**", "zeta", acme, List.of()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'at':1} | value: got",
        "{'value':'mean','at':1} | which has [n]",
        "{'value':'n'} | a number above 0",
        "{'value':'n','at':0} | a number above 0",
        "{'value':'n','at':'1e9999'} | a number above 0",
        "{'value':'n','at':1,'key':''} | key:",
        "{'value':'n','at':1,'key':['a']} | key:",
        "{'value':'n','at':1,'keys':'a'} | unknown"
      })
  void aWrongThresholdNamesItsCause(String json, String part) {
    String message = assertThrows(InvalidInputException.class, () -> a.put("x", json)).getMessage();
    assertTrue(message.contains(part), message);
  }

  @Test
  void aKeyThatNoNumberMatchesIsPointedOut() {
    a.node.define(
        "other",
        "{'streams':'own','rules':3,'period':'month','key':'/who','values':{'n':{'count':true}}}");
    ThresholdCalls calls = new ThresholdCalls(a.thresholds, EntryFilter.ALL, "other");
    a.node.write(
        a.thresholds.putting(
            a.node.views.get("other"), "limit", "{\"value\":\"n\",\"at\":1,\"key\":\"42.0\"}"));
    assertEquals("42", calls.one("limit").build().getString("numberReadAs"));
  }
}
