package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.problem.Confirmation;
import io.parley.app.statement.Summary;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.http.ViewType;
import io.parley.crdt.InvalidInputException;
import io.parley.node.error.MergeConflictException;
import io.parley.replica.EntryFilter;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A billed view that is changed from a later period on. */
class ChangedDefinitionTest extends SalesFixture {
  private static final String OLD =
      "{'streams':'use.*','time':'/t','period':'month','values':{'n':{'sum':'/n'}}}";
  private static final String NEW =
      "{'streams':'use.*','time':'/t','period':'month','computed':{'dear':'n * 10'},'filter':'n > 1','fields':{'mail':'/mail'},"
          + "'values':{'top':{'max':'/n'},'n':{'sum':'dear'}}}";

  private void put(StatementNode at, String json, String from) {
    at.node.write(
        new ViewType(at.node.views, at.statements, EntryFilter.ALL)
            .with(new Confirmation(true))
            .putting(VIEW, json.replace('\'', '"'), from));
    pass(Duration.ZERO);
  }

  private List<String> byMonth(StatementNode at) {
    return totals(at, "window=month&by=mail&values=n")
        .getJsonArray("items")
        .getValuesAs(
            (JsonObject item) ->
                item.getJsonObject("fields").getString("mail", "none")
                    + " "
                    + item.getJsonObject("values").getString("n"));
  }

  @BeforeEach
  void sell() {
    define(OLD);
    sale("1", "2027-01-05", 1);
    sale("2", "2027-02-05", 2);
    assertEquals("1", billed(JANUARY));
  }

  @Test
  void closedPeriodsKeepTheirDefinitionAlsoInSupplementsAndAfterExpiry() {
    put(a, NEW, FEBRUARY);
    sale("3", "2027-01-06", 1);
    assertEquals(List.of("none 2", "acme@example.org 20"), byMonth(a));
    Summary supplement = close(JANUARY);
    assertEquals(List.of("1"), supplement.figures().values());
    assertEquals(ViewDefinition.STRICT_RULES, supplement.heading().reading());
    assertEquals(List.of("20", "2"), close(FEBRUARY).figures().values());
    expire("use.a");
    assertEquals(0, stored("use.a"));
    assertEquals(List.of("none 2", "acme@example.org 20"), byMonth(a));
  }

  @Test
  void aScriptCanRepeatTheChangeAndADeletedViewGetsItsVersionsBack() {
    put(a, NEW, FEBRUARY);
    close(FEBRUARY);
    long defined = a.node.views.get(VIEW).stored().time();
    put(a, NEW, FEBRUARY);
    put(a, NEW, null);
    assertEquals(defined, a.node.views.get(VIEW).stored().time());
    a.node.write(a.node.views.deleting(VIEW));
    pass(Duration.ZERO);
    put(a, NEW, null);
    assertEquals(List.of("none 1", "acme@example.org 20"), byMonth(a));
  }

  @ParameterizedTest
  @CsvSource({"2027-02, 20", "2027-03, 2"})
  void anOpenPeriodBetweenTwoStatementsKeepsItsPriceWhenTheViewIsDefinedAnew(
      String from, String february) {
    put(a, NEW, from);
    close("2027-03");
    for (int i = 0; i < 2; i++) {
      a.node.write(a.node.views.deleting(VIEW));
      pass(Duration.ZERO);
      put(a, NEW, null);
    }
    Summary summary = close(FEBRUARY);
    assertEquals(february, summary.figures().values().get(0));
    assertEquals(List.of(), a.books().notes().warnings(summary.heading().period()));
  }

  @Test
  void whatCannotChangeIsNamed() {
    assertTrue(
        assertThrows(MergeConflictException.class, () -> put(a, NEW, null))
            .getMessage()
            .contains("from=PERIOD"));
    assertTrue(
        assertThrows(MergeConflictException.class, () -> put(a, NEW, JANUARY))
            .getMessage()
            .contains("2027-01 is closed"));
    Map.of(
            "time",
            NEW.replace("/t", "/u"),
            "values",
            NEW.replace("'sum'", "'min'"),
            "period",
            NEW.replace("month", "day"))
        .forEach(
            (member, json) ->
                assertTrue(
                    assertThrows(InvalidInputException.class, () -> put(a, json, FEBRUARY))
                        .getMessage()
                        .startsWith(member + ": ")));
    assertThrows(InvalidInputException.class, () -> put(a, NEW, "February"));
  }

  @Test
  void aClosingThatRacesWithTheChangeKeepsItsDefinition() {
    StatementNode b = join("b");
    sale("3", "2027-03-01", 3);
    pass(Duration.ZERO);
    network.cutOff("b");
    put(b, NEW, FEBRUARY);
    pass(Duration.ofMinutes(5));
    assertEquals("2", billed(FEBRUARY));
    network.reconnect("b");
    pass(Duration.ofMinutes(1));
    sale("4", "2027-02-06", 4);
    pass(Duration.ZERO);
    for (StatementNode node : List.of(a, b)) {
      assertEquals(List.of("none 1", "none 6", "acme@example.org 30"), byMonth(node));
    }
    assertEquals(List.of("4"), close(FEBRUARY).figures().values());
  }

  @Test
  void theWarningsOfAClosingOutlastARestart() {
    put(a, NEW, FEBRUARY);
    put(a, NEW.replace("10", "20"), FEBRUARY);
    for (int i = 0; i < 1002; i++) {
      sale("empty" + i, "2027-02-05", null);
    }
    pass(Duration.ZERO);
    a.node.views.flush();
    a.restart();
    List<Warning> warnings = a.books().notes().warnings(a.close(FEBRUARY, true).statement());
    assertEquals(
        List.of("definition-dropped", "entries-skipped"),
        warnings.stream().map(Warning::code).toList());
    assertTrue(warnings.get(0).message().contains("n * 10"), warnings::toString);
    assertTrue(
        warnings.get(1).message().contains("up to 1002 entries without n,"), warnings::toString);
  }
}
