package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.cli.remote.Fields;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** What the owners of exports from tills, cloud bills and audit logs ask first. */
@NullMarked
class ExportQuestionsTest extends CommandFixture {
  private static final String RETAIL =
      """
      "time":"/InvoiceDate", "key":"/CustomerID", "computed":{"amount":"Quantity * UnitPrice"},
      "fields":{"item":"/Description", "country":"/Country"}, "text":["/Description"],
      "values":{"revenue":{"sum":"amount"}, "price":{"avg":"/UnitPrice"}}""";

  private void load(String file, String members, Object... options) {
    parley("append s", Path.of("src/test/resources/questions", file), options).expect(0);
    define(members, "").expect(0);
  }

  private Run define(String members, String options) {
    return piped("{\"streams\":[\"s\"]," + members + "}", "views define v" + options);
  }

  /** The rows of a table below its headings, with one space between the cells. */
  private List<String> rows(String command, Object... more) {
    Run run = parley(command, more).expect(0);
    assertEquals("", run.err());
    return run.out().lines().skip(1).map(row -> row.strip().replaceAll(" +", " ")).toList();
  }

  private List<String> revenue(Object... options) {
    return rows("totals v --values revenue", options);
  }

  @Test
  void revenueIsQuantityTimesPrice() {
    load("retail.csv", RETAIL);
    assertEquals(List.of("114.00 24.25"), rows("totals v"));
    assertEquals(List.of("80.00"), revenue("--filter", "country <> 'United Kingdom'"));
    assertEquals(List.of("-5.00"), revenue("--filter", "revenue < 0"));
    assertEquals(List.of("10.00"), revenue("--filter", "item like '%MUG%'"));
    assertEquals(List.of("10.00"), revenue("--text", "mug"));
    assertEquals(2, rows("search v -q", "\"blue mug\"").size());
    assertEquals(1, rows("search v -q mu* --filter", "-revenue > 0").size());
  }

  @Test
  void theTopArticlesComeFirst() {
    load("retail.csv", RETAIL);
    List<String> top = List.of("WOOL RUG 80.00", "TIN LAMP 24.00");
    assertEquals(top, revenue("--by", "item", "--sort", "-revenue", "-n", 2));
    assertEquals(top, revenue("--by", "item", "--sort=-revenue", "-n", 2));
    assertEquals(
        List.of("BLUE MUG"),
        parley("totals v --by item --sort revenue -n 1 --json")
            .expect(0)
            .out()
            .lines()
            .map(line -> Fields.parse(line).orElseThrow().object("fields").text("item"))
            .toList());
  }

  @Test
  void revenueByWeekAndFromTheFifteenth() {
    load("retail.csv", RETAIL);
    assertEquals(
        List.of("2026-W10 39.00", "2026-W11 80.00", "2026-W12 -5.00"), revenue("--window", "week"));
    assertEquals(List.of("2026-Q1 114.00"), revenue("--window", "quarter"));
    assertEquals("2026-03-02T08:26:00Z 39.00", revenue("--window", "minute").get(0));

    define(RETAIL + ",\"periodStart\":{\"day\":15}", "").expect(0);
    assertEquals(List.of("2026-02-15 119.00", "2026-03-15 -5.00"), revenue("--window", "month"));
  }

  @Test
  void salesByHourJoinTheDateAndTheTime() {
    load(
        "square-1.csv",
        """
        "computed":{"at":"Date || ' ' || Time"}, "time":"at", "zone":"America/New_York",
        "values":{"sales":{"sum":"/Net Sales"}}""",
        "--decimal-point",
        "Net Sales");
    assertEquals(
        List.of("2026-03-02T09:00:00-05:00 3.00", "2026-03-02T13:00:00-05:00 8.00"),
        rows("totals v --window hour"));
  }

  @Test
  void anAuditLogIsSearchedByPrefixErrorAndResource() {
    load(
        "audit.jsonl",
        """
        "time":"/eventTime",
        "fields":{"event":"/eventName", "error":"/errorCode", "resource":"/items/*/id",
                  "policy":"/policy"}""");
    assertEquals(2, rows("search v --filter", "event like 'Delete%'").size());
    assertEquals(1, rows("search v --filter", "error is not null").size());
    assertEquals(List.of("StopInstances 1"), rows("totals v --by event --field resource=i-2"));
    assertEquals(
        List.of("DeleteBucket 1", "DeleteRole 1", "PutRolePolicy 1", "StopInstances 1"),
        rows("totals v --by event"));
    parley("search v --field event=Delete*").expect(0, "note: ", "like");
  }

  @Test
  void aColumnThatHoldsJsonHasPaths() {
    load("m365.csv", "\"time\":\"/CreationDate\", \"fields\":{\"ip\":\"/AuditData/ClientIP\"}");
    assertEquals(List.of("192.0.2.7 2", "192.0.2.8 1"), rows("totals v --by ip"));
    define("\"fields\":{\"ip\":\"/AuditData/ClientIp\"}", " --dry-run")
        .expect(0, "note: fields.ip", "/AuditData/ClientIP");
  }

  @Test
  void aCreditWithoutAQuantityIsBilled() {
    load(
        "focus.csv",
        """
        "time":"/ChargePeriodStart",
        "values":{"cost":{"sum":"/BilledCost"},
                  "quantity":{"sum":"/ConsumedQuantity", "optional":true}}""");
    assertEquals(List.of("6.00 3.0"), rows("totals v"));
  }

  @Test
  void aDryRunShowsComputedValuesAndTheirErrors() {
    load("retail.csv", RETAIL);
    define(
            "\"computed\":{\"amount\":\"Quantity * UnitPrice\", \"invoice\":\"InvoiceNo + 0\"}",
            " --dry-run")
        .expect(
            0,
            "=AMOUNT  =INVOICE",
            "15.00    9001",
            "-5.00    (error)",
            "note: computed.invoice fails for n1",
            "C9003");
  }

  @Test
  void aWrongFormulaIsShownWithACaret() {
    load("retail.csv", RETAIL);
    for (String options : List.of("", " --dry-run")) {
      define("\"computed\":{\"amount\":\"2 *\\nrond(UnitPrice)\"}", options)
          .expect(2, "\"round\"", "\n  2 * rond(UnitPrice)\n      ^\n");
    }
    parley("totals v --filter", "item = '😀' or revenu < 0")
        .expect(2, "\"revenue\"", "\n  item = '😀' or revenu < 0\n" + " ".repeat(16) + "^\n");
  }

  @Test
  void weeksBeforeTheFirstPeriodAreExcluded() {
    parley("append s src/test/resources/questions/retail.csv").expect(0);
    define(RETAIL + ",\"period\":\"week\",\"since\":\"2026-W11\"", "").expect(0);
    parley("views show v").expect(0, "\"since\": \"2026-W11\"", "Quantity * UnitPrice");
    List<String> excluded = rows("periods v --state excluded");
    assertEquals(
        List.of("2026-W10 excluded"), excluded.stream().map(row -> row.substring(0, 17)).toList());
    parley("close v 2026-W10 --dry-run").expect(0, "gets no statement");
    parley("close v 2026-W10").expect(2, "2026-W11");
    parley("statement v 2026-W10").expect(6, "gets no statement");
    parley("close v 2026-W11 --force").expect(0, "statement 1 of 2026-W11");
    parley("statement v 2026-W11").expect(0, "502.0", "80.00");
  }

  @Test
  void aQuarterIsClosed() {
    load("retail.csv", RETAIL + ",\"period\":\"quarter\"");
    parley("close v 2026-Q1 --force").expect(0, "4 entries");
    parley("statement v 2026-Q1 --key 501.0").expect(0, "34.00", "5.66666667");
  }
}
