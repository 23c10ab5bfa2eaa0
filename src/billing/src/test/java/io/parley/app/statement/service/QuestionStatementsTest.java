package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.statement.Heading;
import io.parley.app.statement.Summary;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.http.DryRun;
import io.parley.app.view.http.ViewType;
import io.parley.crdt.InvalidInputException;
import io.parley.it.support.JsonText;
import io.parley.node.error.MergeConflictException;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Formulas, averages, filters and the rules of reading, where they meet statements. */
class QuestionStatementsTest extends SalesFixture {
  private static final String MEANS =
      "{'streams':'use.*','time':'/t','period':'month','fields':{'mail':'/mail'},'text':['/mail'],"
          + "'computed':{'double':'n * 2'},'values':{'n':{'avg':'double'}}}";
  private static final String OPTIONAL =
      "{'streams':'use.*','time':'/t','period':'month','values':{'n':{'sum':'/n','optional':true}}}";

  private ViewType type() {
    return new ViewType(a.node.views, a.statements, EntryFilter.ALL);
  }

  private int put(String json) {
    a.node.write(type().putting(VIEW, json.replace('\'', '"')));
    pass(Duration.ZERO);
    return a.node.views.get(VIEW).definition().rules();
  }

  private String dryRun(String json, Entry... latest) {
    return new String(
        DryRun.of(
            type(),
            VIEW,
            json.replace('\'', '"').getBytes(UTF_8),
            null,
            (filter, max) -> List.of(latest)),
        UTF_8);
  }

  private String value(String query) {
    return totals(a, query)
        .getJsonArray("items")
        .getJsonObject(0)
        .getJsonObject("values")
        .getString("n");
  }

  @Test
  void anAverageAndAFilterOfFieldsOutliveTheEntries() {
    put(MEANS);
    sale("1", "2027-01-05", 1);
    sale("2", "2027-01-06", 1);
    sale(a, "use.a", "bob", "3", "2027-01-07", 3);
    assertEquals("3.333333", billed(JANUARY));
    sale("4", "2027-01-08", 5);
    assertEquals("10", billed(JANUARY));
    expire("use.a");
    assertEquals(0, stored("use.a"));

    assertEquals("5", total(a));
    assertEquals("4.666667", value("filter=mail like 'acme%'"));
    assertEquals("6", value("by=key&sort=-n"));
    assertFalse(totals(a, "filter=key = 'bob'").containsKey("partial"));
    assertTrue(totals(a, "filter=n > 2").getBoolean("partial"));
    assertTrue(totals(a, "q=acme").getBoolean("partial"));
  }

  @Test
  void anEventBeforeTheFirstPeriodClosesNothingAndHoldsNothingUp() {
    put(DATED.replace("'period'", "'since':'2027-01','grace':'1h','period'"));
    sale("1", "1985-01-05", 7);
    sale("2", "2027-01-05", 1);
    pass(Duration.ofHours(2));
    assertEquals("8", total(a));
    assertEquals(
        List.of(JANUARY),
        a.books().chain().all().stream().map(one -> one.period().name()).toList());
    assertEquals(PeriodStatus.State.EXCLUDED, a.status("1985-01").state());
    assertEquals(1, a.status("1985-01").unbilled());
    assertTrue(
        assertThrows(InvalidInputException.class, () -> close("1985-01"))
            .getMessage()
            .contains("since"));
    expire("use.a");
    assertEquals(0, stored("use.a"));
    assertEquals("1", total(a));
    assertTrue(totals(a, "values=n").getJsonObject("omitted").getBoolean("expired"));
  }

  @Test
  void aStatementNamesTheRulesOfItsViewWhateverItsEntriesAre() {
    assertEquals(ViewDefinition.CANONICAL_RULES, put(OPTIONAL));
    sale("1", "2027-01-05", 1);
    sale("2", "2027-02-05", "'NULL'");
    for (String period : List.of(JANUARY, FEBRUARY)) {
      Summary summary = close(period);
      assertEquals(Heading.LENIENT_RULES, summary.heading().rules());
      assertEquals(ViewDefinition.CANONICAL_RULES, summary.heading().reading());
      assertEquals(1, summary.figures().entries());
    }
    a.node.write(a.node.views.deleting(VIEW));
    assertEquals(ViewDefinition.CANONICAL_RULES, put(OPTIONAL));
  }

  @Test
  void aBilledViewKeepsTheStrictRules() {
    define(OPTIONAL);
    sale("1", "2027-01-05", 1);
    Entry absent = sale("2", "2027-01-05", "'NULL'");
    assertEquals(1, close(JANUARY).figures().rejected());
    assertEquals(
        ViewDefinition.STRICT_RULES, put(OPTIONAL.replace("'period'", "'grace':'1h','period'")));
    assertTrue(dryRun(OPTIONAL, absent).matches("(?s).*keeps rules 1[^.]*\\. Add .{9}:4 .*"));
    assertThrows(
        MergeConflictException.class,
        () -> put(OPTIONAL.replace("'period'", "'rules':2,'period'")));
    a.node.write(a.node.views.deleting(VIEW));
    pass(Duration.ZERO);
    assertThrows(MergeConflictException.class, () -> put(DATED));
    assertEquals(ViewDefinition.STRICT_RULES, put(OPTIONAL));
    assertEquals(1, a.status(JANUARY).rejected());
  }

  @Test
  void aViewWithoutStatementsGetsTheLenientRulesWithItsNextChange() {
    define(OPTIONAL);
    assertEquals(ViewDefinition.STRICT_RULES, put(OPTIONAL));
    assertEquals(ViewDefinition.LENIENT_RULES, put(OPTIONAL.replace("month", "day")));
  }

  @Test
  void aDryRunNamesWhatMatchesNothingAndShowsEachFormula() {
    Entry entry =
        a.node.append(
            "use.a",
            null,
            null,
            "{'Unit Price':'x','status':200.0,'items':[{'id':1}],'audit':'{\\'ClientIP\\':1}'}");
    String result =
        dryRun(
            "{'streams':'use.*','where':{'/status':[200],'/items/0/id':[2]},'filter':'absent > 1',"
                + "'computed':{'a':'unitprice','b':'status * 2','c':'\\'Unit Price\\' + 1'},"
                + "'fields':{'id':'/items/id','ip':'/audit/ClientIp'}}",
            entry);
    assertEquals(
        List.of(
            "computed.a at unitprice: none of the latest 1 entries has a value there; did you mean \"Unit Price\"?",
            "filter at absent: none of the latest 1 entries has a value there",
            "fields.id at /items/id: none of the latest 1 entries has a value there; did you mean /items/*/id?",
            "fields.ip at /audit/ClientIp: none of the latest 1 entries has a value there; did you mean /audit/ClientIP?",
            "where at /items/0/id: none of the latest 1 entries meets this condition; they have \"1\"",
            "filter: none of the latest 1 entries passes it"),
        JsonText.object(result)
            .getJsonArray("warnings")
            .getValuesAs(JsonString::getString)
            .subList(0, 6));
    JsonObject item = JsonText.object(result).getJsonArray("items").getJsonObject(0);
    assertEquals(
        "{\"a\":null,\"b\":\"400.0\",\"c\":null}", item.getJsonObject("computed").toString());
    assertEquals(
        "\"Unit Price\": got \"x\", want a number", item.getJsonObject("errors").getString("c"));
  }

  @Test
  void aQueryThatMayMisleadHasAWarning() {
    put(MEANS);
    sale(a, "use.a", "acme", "1", "2027-01-05", 1);
    assertTrue(
        totals(a, "field.mail=acme*")
            .getJsonArray("warnings")
            .getString(0)
            .endsWith("mail like 'acme%'"));
    assertFalse(totals(a, "filter=mail like '%org'").containsKey("warnings"));
    a.node.append(
        "use.a", null, null, "{'t':'2027-01-05','n':1,'mail':'" + "x".repeat(600) + "org'}");
    assertTrue(
        totals(a, "filter=mail like '%org'")
            .getJsonArray("warnings")
            .getString(0)
            .contains("only their beginning"));
  }
}
