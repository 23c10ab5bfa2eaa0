package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Takes a till's export from a dropped file to a verified credit, all on the page. */
@NullMarked
@Tag(Tier.FULL)
class PageCorrectionsIT extends ApiTest {
  private static final String MONTH = keyed("2026-03");
  private static final String LINE_ROWS = keyed("Lines") + " tbody";
  static final String DROP =
      """
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([arguments[1]], arguments[0]));
      document.body.dispatchEvent(new DragEvent('drop', {dataTransfer, bubbles: true}));
      """;

  @RegisterExtension final WebPage page = new WebPage();

  /** The page proposes this name for the file's stream and view. */
  private final String name = "till";

  /** A node that knows no peer at all makes a closing wait for the other configured members. */
  @BeforeEach
  void theNodeIsAlone() {
    api.call("PUT", "/peers/former", null).is(200);
    api.call("DELETE", "/peers/former", null).is(200);
  }

  @AfterEach
  void deleteTheView() {
    api.call("DELETE", "/views/" + name + "?confirm=true", null);
  }

  @Test
  void aWrongRowOfAnExportIsCreditedAfterTheClosing(@TempDir Path downloads) throws IOException {
    page.emulateZone("UTC");
    page.logIn(server);
    loadAndChart();
    closeTheMonth("Close", "Statement 1");
    correctThePriceOfTheRug();
    closeTheMonth("Add supplement", "Statement 2");

    page.click(MONTH + " a[href*='number=2']");
    page.seeMatch(LINE_ROWS, "502.0\\s+1\\s+1\\s+-72.00\\s+0\\s+0\\s*");
    page.click(LINE_ROWS + " a");
    page.browser()
        .executeCdpCommand(
            "Page.setDownloadBehavior",
            Map.of("behavior", "allow", "downloadPath", downloads.toString()));
    page.press("Download file with entries");
    Path file = downloads.resolve(name + "-2026-03-2.statement.json");
    eventually("the file", () -> Files.exists(file) && file.toFile().length() > 0, saved -> saved);

    page.press("Log out");
    page.press("Verify a file");
    page.press("Trusted keys");
    page.find("[name=trust]").sendKeys(new String(api.get("/tlog/policy").is(200).body(), UTF_8));
    page.press("Save");
    new VerifyFileDialog(page)
        .check(file, "its 1 entry and 1 credit again gives the same totals", "-72");
  }

  private void loadAndChart() throws IOException {
    drop();
    page.see(keyed("/verdict"), "4 rows: 4 new, 0 known, 0 changed");
    page.seeMatch(keyed("Columns"), ".*InvoiceDate\\s+Time.*UnitPrice\\s+Number.*");
    assertEquals(List.of(), page.accessibilityViolations());
    page.press("Load");
    page.see("Loaded into " + name);
    page.press("Propose a view");
    page.find(keyed("Quantity × price") + " input").sendKeys(" ");
    page.choose("Quantity", "Quantity");
    page.choose("Price", "UnitPrice");
    page.find(keyed("Customer") + keyed("CustomerID") + " input").sendKeys(" ");
    page.find(keyed("All rows") + " input").sendKeys(" ");
    page.press("Save view");
    page.seeMatch(keyed("/figures"), "amount\\s+114.00\\s+Quantity\\s+7\\s+count\\s+4\\s*");
    page.find(keyed("/answer") + " canvas");
  }

  private void drop() throws IOException {
    try (InputStream in = getClass().getResourceAsStream("/questions/retail.csv")) {
      String export = new String(in.readAllBytes(), UTF_8);
      page.browser().executeScript(DROP, name + "_2026-03-31.csv", export);
    }
  }

  private void correctThePriceOfTheRug() throws IOException {
    page.click(".sections a[href*='show=entries']");
    page.click("tr:has([title='WOOL RUG']) .expander");
    page.press("Correct");
    page.fill("dialog", "UnitPrice", "8,00");
    page.fill("dialog", "Reason", "A zero too many");
    assertEquals(List.of(), page.accessibilityViolations("dialog"));
    page.press("Replace");
    page.seeMatch("dialog", ".*The view till cannot read the new content.*8,00.*");
    page.fill("dialog", "UnitPrice", "8.00");
    page.press("Replace");
    page.see("tr:has([title='WOOL RUG'])", "Corrected");
    page.click("tr:has([title='WOOL RUG']) .expander");
    page.see(".details", "A zero too many");
    page.press("Show changes");
    page.seeMatch("dialog tbody", "UnitPrice\\s+\"80.00\"\\s+\"8.00\"\\s*");
    page.press("Done");
    page.press(".details", "Verify");
    page.see("dialog", "Verified");
    page.press("dialog", "Close");
  }

  @Test
  void aCustomerColumnThatWasForgottenIsSetLater() throws IOException {
    String tips = Files.readString(Path.of("src/test/resources/exports/small/tips.csv"));
    page.logIn(server);
    page.browser().executeScript(DROP, "tips.csv", tips);
    page.find("[name=idField][value=Receipt]");
    page.find("[name=keyField][value=Customer]")
        .sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.DELETE, "\t");
    page.seeMatch(keyed("First entries"), "(?!.*Key).*");
    page.press("Load");
    page.see("Loaded into tips");
    page.browser().executeScript(DROP, "tips.csv", tips);
    page.see("There is nothing to add");

    page.browser().get(server.url() + "/parley/#streams?stream=tips");
    page.press("Columns");
    page.fill("dialog", "Customer column", "Custmer");
    page.press("dialog", "Save");
    page.see("dialog output", "want one of the stream's");
    page.fill("dialog", "Customer column", "Customer");
    page.press("dialog", "Save");
    page.see("body", "Saved.");
    page.press("Propose a view");
    page.find("label[data-key='Customer'] [name=customer]:checked");
  }

  @Test
  void theRowsThatTwoExportsShareCountOnce() throws IOException {
    Path exports = Path.of("src/test/resources/exports/small");
    page.logIn(server);
    page.browser()
        .executeScript(DROP, "hours-1.csv", Files.readString(exports.resolve("hours-1.csv")));
    page.press("Load");
    page.see("Loaded into hours");
    page.browser()
        .executeScript(DROP, "hours-2.csv", Files.readString(exports.resolve("hours-2.csv")));
    page.see(keyed("/verdict"), "3 rows: 1 new, 2 known");
    page.see(keyed("Rows in question"), "Birch");
    page.see(keyed("/plan"), "7.25 hours now");
    page.seeMatch(".load-answers", ".*void.*7.50 hours.*keep.*8.25 hours.*");
    assertFalse(page.text("main").matches("(?s).*(--[a-z]|[0-9a-f]{16}).*"), page.text("main"));
    page.press("Void the rows that the file lacks");
    page.see(keyed("/verdict"), "Ready to load into hours. This voids 1 entry");
    page.press("Load");
    page.seeMatch(keyed("/loaded"), ".*1 new, 2 known.*Voided 1 entry.*7.50 hours after.*");
  }

  private void closeTheMonth(String button, String statement) {
    page.click(".sections a[href*='show=periods']");
    page.press(MONTH, button);
    page.press("Close period");
    page.seeMatch(MONTH, ".*Closed.*" + statement + "\\s+Final.*");
  }
}
