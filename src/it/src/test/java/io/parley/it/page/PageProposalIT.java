package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The total that the proposal of a view shows is the total of the first chart. */
@NullMarked
@Tag(Tier.FULL)
class PageProposalIT extends ApiTest {
  private static final String ANSWER = keyed("/answer");

  @RegisterExtension final WebPage page = new WebPage();

  private final String name = "first-" + UUID.randomUUID();

  @AfterEach
  void deleteTheView() {
    api.call("DELETE", "/views/" + name + "?confirm=true", null);
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/exports/proposals.txt", delimiter = '|')
  void theAnswersGiveTheFirstChart(
      String file, String answers, String promised, String charted, @Nullable String grouped)
      throws IOException {
    propose(file, answers);
    page.seeMatch("main", pattern(promised));
    assertTrue(page.fitsPhone());
    assertEquals(List.of(), page.accessibilityViolations("main"));
    save();
    page.seeMatch(ANSWER, pattern(charted));
    if (grouped != null) {
      String[] parts = grouped.split(": ", 2);
      seeTotalsBy(parts[0], parts[1]);
    }
    if (answers.endsWith("Currency:Currency")) {
      append("{'Created date (UTC)':'2026-04-03 10:00','Amount':5,'Currency':'gbp'}");
      page.click(".sections a[href*='show=rejected']");
      page.see("the unlisted currency GBP");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders-2.csv", "Sales December.csv"})
  void aRestatedOrderCountsOnceWithEveryDefault(String secondFile) {
    // A column of its own keeps the streams of other tests from fitting the second file as well.
    String header =
        "Order,Date,Customer,Email,Product,Quantity,Total,Cost,%s,Status\n".formatted(name);
    String first =
        """
        1001,2026-10-01 09:46,Ann Lee,ann@example.org,Mug,1,8.00,3.00,,Paid
        1002,2026-11-02 09:04,Bob Ray,bob@example.org,Teapot,1,35.00,20.00,slow payer,Paid
        1003,2026-11-05 13:51,Ann Lee,ann@example.org,Grinder,4,516.00,300.00,,Paid
        1004,2026-11-09 09:49,Ann Lee,ann@example.org,Mug,3,24.00,9.00,,Cancelled
        1005,2026-11-12 16:20,Bob Ray,bob@example.org,Mug,2,16.00,6.00,,Paid
        """;
    String second =
        first.substring(first.indexOf("1002")).replace("4,516.00,300.00", "6,774.00,450.00")
            + "1006,2026-12-01 10:05,Bob Ray,bob@example.org,Teapot,2,70.00,40.00,,Paid\n";
    page.emulateZone("UTC");
    page.logIn(server);
    page.browser().get(server.url() + "/parley/#streams?show=load&stream=" + name);
    page.see("Drop a file");
    page.browser().executeScript(PageCorrectionsIT.DROP, "orders-1.csv", header + first);
    page.press("Load");
    page.see("Loaded into " + name);

    page.browser().get(server.url() + "/parley/#streams?stream=" + name);
    page.press("Columns");
    page.find("dialog [name=idField][value=Order]");
    page.find("dialog [name=keyField][value=Customer]");
    page.press("dialog", "Cancel");
    page.press("Propose a view");
    page.find(keyed("All rows") + " input").sendKeys(" ");
    save();
    page.seeMatch(keyed("/figures"), "Total\\s+599.00.*");

    page.browser().executeScript(PageCorrectionsIT.DROP, secondFile, header + second);
    page.click(".load-answers .primary");
    page.see("Ready to load into " + name);
    page.press("Load");
    page.see(keyed("/loaded"), "927.00");
    page.browser().get(server.url() + "/parley/#views?window=all&by=key&sort=key&view=" + name);
    page.seeMatch(ANSWER, pattern("Total 927.00…Ann Lee 806.00…Bob Ray 121.00"));
  }

  @Test
  void aStatusThatIsNewInALaterFileIsRejected() throws IOException {
    propose(
        "propose-till.csv",
        "Amount:Amount, Rows:VOIDED, Time zone:Asia/Bangkok, Customer:No customer");
    save();
    append("{'Paid Date':'2026-03-02 12:30','Amount':1,'Status':'CAPTURED'}");
    append("{'Paid Date':'2026-03-02 12:40','Amount':2,'Status':'VOIDED'}");
    append("{'Paid Date':'2026-03-02 12:50','Amount':4,'Status':'REFUNDED'}");
    seeTotalsBy("hour", "Amount 31.00 Partial count 3 Partial");
    page.click(".sections a[href*='show=rejected']");
    page.see("the unlisted value REFUNDED");
  }

  @Test
  void anotherTotalRejectsOnlyAnUnreadableNumber() throws IOException {
    propose("visits.csv", "Amount:amount, Customer:card, Time zone:Asia/Bangkok, Rows:All rows");
    save();
    append("{'time':'2026-04-03T02:00:00Z','card':'c1','currency':'USD','amount':1,'cups':'n/a'}");
    append("{'time':'2026-04-03 09:30','card':'c1','currency':'USD','amount':2,'cups':'1,5'}");
    append("{'time':'2026-04-03 09:40','card':'c1','currency':'USD','amount':4,'cups':3}");
    append("{'time':'2026-04-04','card':'c1','currency':'USD','amount':8}");
    seeTotalsBy("hour", "amount 61.35 USD Partial cups 16 Partial count 8…09 5.00 3 2 10 37.85");
    page.click(".sections a[href*='show=rejected']");
    page.see("1,5");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          orders.json {"records":"orders"} | Amount:lines.*.quantity
          propose-lines.jsonl              | Amount:total
          """)
  void theSumOfAnOrderIsNotGroupedByAProduct(String file, String amount) throws IOException {
    propose(file, amount + ", Customer:No customer, Rows:All rows");
    save();
    String view = new String(api.get("/views/" + name).is(200).body(), UTF_8);
    assertTrue(view.contains("weekday"), view);
    assertFalse(view.contains("sku"), view);
  }

  @Test
  void theSumsOfTwoArraysAreNotMultiplied() throws IOException {
    propose("propose-gaps.jsonl", "Amount:Quantity × price, Quantity=lines.*.quantity");
    String prices = page.text(keyed("/Quantity × price") + " label:last-child");
    assertTrue(prices.contains("lines.*.price"), prices);
    assertFalse(prices.contains("taxes.*.amount"), prices);
  }

  /** The file's name may be followed by the options of its load. */
  private void propose(String file, String answers) throws IOException {
    page.emulateZone("Asia/Bangkok");
    page.logIn(server);
    String[] load = file.split(" ", 2);
    String content = Files.readString(Path.of("src/test/resources/exports/small", load[0]));
    if (load.length > 1) {
      String query = "?file=" + load[0] + "&options=" + URLEncoder.encode(load[1], UTF_8);
      String loads = "/streams/" + name + "/loads" + query;
      api.call("POST", loads, bytes(content), "Content-Type", "application/octet-stream").is(200);
      page.browser().get(server.url() + "/parley/#views?show=proposal&stream=" + name);
    } else {
      page.browser().get(server.url() + "/parley/#streams?show=load&stream=" + name);
      page.see("Drop a file");
      page.browser().executeScript(PageCorrectionsIT.DROP, file, content);
      page.press("Load");
      page.press("Propose a view");
    }
    page.emulatePhone();
    for (String answer : answers.split(", ", -1)) {
      String[] parts = answer.split("[:=]", 2);
      // The stream or a column's name may have answered these two already.
      if (!List.of("Amount", "Customer").contains(parts[0])) {
        assertFalse(page.find(".saving button").isEnabled(), answer);
      }
      if (answer.contains("=")) {
        page.choose(parts[0], parts[1]);
      } else if (parts[0].equals("Unit")) {
        page.find("[name=unit]").sendKeys(parts[1]);
      } else {
        page.find(keyed(parts[0]) + keyed(parts[1]) + " input").sendKeys(" ");
      }
    }
  }

  private void save() {
    page.press("Save view");
    page.find(ANSWER + " figure");
  }

  private void append(String row) {
    String entries = "/streams/" + name + "/entries";
    api.call("POST", entries, bytes(row.replace('\'', '"')), "Content-Type", JSON).is(201);
  }

  private void seeTotalsBy(String field, String totals) {
    // On a phone, a table may be stacked.
    page.browser().executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
    String query = "view=%s&window=all&by=%s&sort=%s".formatted(name, field, field);
    page.browser().get(server.url() + "/parley/#views?" + query);
    page.seeMatch(ANSWER, pattern(totals));
  }

  private static String pattern(String text) {
    return ("…" + text + "…").replace(" ", "\\s+").replace("…", ".*");
  }
}
