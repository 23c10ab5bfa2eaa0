package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.view.service.StoredFormulas;
import io.parley.crdt.InvalidInputException;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Formulas over the totals of four sales. */
class DerivedTotalsTest extends SalesFixture {
  private static final String TIPS =
      "{'streams':'use.*','time':'/t','period':'month','values':{'amount':{'sum':'/n'},'tips':{'sum':'/tip'},'receipts':{'unique':'/r'}}}";

  @BeforeEach
  void sell() {
    define(TIPS);
    for (String sale :
        List.of(
            "acme 01-02 10.00 5 r1",
            "acme 01-02 30.00 0 r1",
            "birch 01-03 60.00 3 r2",
            "cedar 02-01 25.00 2 r3")) {
      String[] parts = sale.split(" ", -1);
      a.node.append(
          "use.a",
          parts[0],
          parts[2],
          "{'t':'2027-%s','n':%s,'tip':%s,'r':'%s'}"
              .formatted(parts[1], parts[2], parts[3], parts[4]));
    }
  }

  private static String results(StatementNode at, String query) {
    return String.join(
        " ",
        totals(at, query)
            .getJsonArray("items")
            .getValuesAs((JsonObject item) -> item.getJsonObject("values").getString("x", "-")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          derive=x=round(tips / amount, 4) | 0.0800
          derive=x=round(amount / receipts, 2) | 41.67
          derive=x=round(amount / (tips - 10), 2) | -
          by=key&derive=x=round(100 * amount / total(amount)) | 32 48 20
          by=key&derive=x=round(100 * amount / total(amount))&limit=1 | 32
          by=key&derive=x=round(tips / amount - total(tips / amount), 3)&having=key <> 'acme' | -0.030 0.000
          by=key&derive=x=amount&having=amount > 35&sort=-x | 60.00 40.00
          by=key&derive=x=case when amount > 50 then upper(key) end | - BIRCH -
          window=month&derive=x=round(100 * amount / previous(amount) - 100) | - -75
          window=month&from=2027-02-01&derive=x=previous(amount) | 100.00
          window=month&from=2027-01-03&derive=x=previous(amount) | - -
          window=day&derive=x=previous(amount) | - 40.00 -
          window=month&derive=x=running(amount) | 100.00 125.00
          """)
  void aQuestionGetsItsAnswer(String query, String want) {
    assertEquals(want, results(a, query));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          derive=tips / amount | a name and a formula
          derive=amount=tips | no field, value or other formula
          derive=x=x + 1 | unknown name
          derive=x=tips / amount | within round
          derive=x=sum(tips) | totals already
          derive=x=previous(tips) | needs a window
          having=key = 'acme' | not grouped by key
          having=amount | want a condition
          by=key&having=key > 1 | it fails for a group
          by=key&derive=x=total(length(key)) | cannot read key
          filter=amount > total(amount) | only in derive and having
          """)
  void aMistakeIsNamed(String query, String want) {
    String message = assertThrows(InvalidInputException.class, () -> totals(a, query)).getMessage();
    assertTrue(message.contains(want), message);
  }

  @Test
  void statementsStandInForExpiredEntries() {
    close(JANUARY);
    expire("use.a");
    assertEquals(1, stored("use.a"));
    String february = "values=amount&window=month&from=2027-02-01&derive=x=previous(%s)";
    assertEquals("100.00", results(a, february.formatted("amount")));
    assertTrue(totals(a, february.formatted("receipts")).getBoolean("partial"));
    assertEquals("125.00", results(a, "by=key&having=tips = 5&derive=x=total(amount)"));
  }

  @Test
  void aStoredFormulaReplicatesAndGoesWithItsView() {
    StoredFormulas formulas = new StoredFormulas(a.node.views, VIEW);
    a.node.write(
        formulas.putting(
            a.node.views.get(VIEW).definition(), "x", "{\"formula\":\"amount - tips\"}"));
    StatementNode b = join("b");
    pass(Duration.ZERO);
    assertEquals("57.00", results(b, "by=key&values=x&having=x > 35"));
    assertEquals("- - -", results(b, "by=key"));

    define(TIPS.replace("tips", "extra"));
    String status = formulas.status(a.node.views.get(VIEW).definition()).build().toString();
    assertTrue(status.contains("unknown name"), status);
    assertThrows(InvalidInputException.class, () -> totals(a, "values=x"));

    a.node.write(a.node.views.deleting(VIEW));
    assertEquals(Map.of(), formulas.texts());
  }

  @Test
  void aComparisonWithHalfAWindowWarns() {
    String query = "window=month&derive=x=previous(amount)&to=";
    assertTrue(totals(a, query + "2027-02-15").get("warnings").toString().contains("only a part"));
    assertEquals(null, totals(a, query + "2027-03-01").get("warnings"));
  }
}
