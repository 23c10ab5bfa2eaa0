package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** The values of a checkpoint on the page. */
@Tag(Tier.DEFAULT)
class PageRevertIT extends ApiTest {
  private static final String HOLD_WRITES =
      """
      const real = window.fetch;
      const released = new Promise(resolve => (window.release = resolve));
      window.fetch = async (url, options) => {
        await (options.method === 'GET' || released);
        return real(url, options);
      };
      """;

  @RegisterExtension final WebPage page = new WebPage();

  private final String name = "r" + UUID.randomUUID();

  private void checkpoint() {
    String opening = "{\"id\":\"%s\",\"expectedNodes\":[\"n1\"]}".formatted(name);
    api.call("POST", "/checkpoints", bytes(opening), "Content-Type", JSON).is(201);
    eventually(
        "it is complete",
        () -> api.get("/checkpoints/" + name).json().getString("status"),
        "complete"::equals);
  }

  private void openValues() {
    page.logIn(server);
    page.open("checkpoints", name);
    page.click(keyed(name));
    page.press("Values and revert");
  }

  /** Writes JSON values that differ from those of another price only after 100 characters. */
  private void putPrices(int from, int to, int price) {
    String line =
        "{'op':'put','name':'%s/%04d','json':{'title':'%s','price':%d,'currency':'EUR'}}\n";
    String lines =
        IntStream.range(from, to)
            .mapToObj(i -> line.formatted(name, i, "Green tea ".repeat(12 + i % 2 * 30), price))
            .collect(Collectors.joining());
    api.post("/batch", LINES, lines.replace('\'', '"')).is(200);
  }

  @Test
  @Tag(Tier.FULL)
  void aLargeRevertIsReadableIsOfWhatIsShownAndOutlastsItsDialog() throws IOException {
    IntStream.range(0, 5).forEach(i -> putPrices(1000 * i, 1000 * i + 1000, 3));
    checkpoint();
    IntStream.range(0, 5).forEach(i -> putPrices(1000 * i, 1000 * i + 1000, 4));
    openValues();
    page.press("dialog", "Show");
    page.see("dialog", "The first 100");
    page.fill("dialog", "Prefix", name + "/4");
    assertFalse(page.text("dialog").contains("Revert"));

    page.press("dialog", "Show");
    page.see("dialog", "Revert 1,000 items");
    assertEquals("3", page.text("dialog mark"));
    assertTrue(page.isInSight("dialog tbody tr:nth-child(-n+2) mark"));
    assertTrue(page.find("dialog td").getSize().getWidth() > 200);
    assertEquals(List.of(), page.accessibilityViolations("dialog"));
    putPrices(4999, 5000, 5);
    page.press("dialog", "Revert 1,000 items");
    page.press("dialog + dialog", "Revert");
    page.see("dialog", "Reverted 999 items, and left 1 item alone.");
    page.seeMatch("dialog tbody tr", name + "/4999.*Not reverted: It has changed.*");

    page.fill("dialog", "Prefix", name);
    page.press("dialog", "Show");
    page.press("dialog", "Revert 4,001 items");
    page.browser().executeScript(HOLD_WRITES);
    page.press("dialog + dialog", "Revert");
    page.find("dialog progress");
    new Actions(page.browser()).sendKeys(Keys.ESCAPE).perform();
    page.see("goes on");
    page.open("counters", "Counters");
    page.browser().executeScript("release()");
    page.see("Reverted 4,001 items.");
    assertTrue(api.get("/registers/" + name + "%2F4999").text().contains("\"price\":3"));
    api.call("DELETE", "/checkpoints/" + name, null).is(200);
  }

  @Test
  void aDeletionIsShownAndThenReverted() throws IOException {
    String register = "/registers/" + name;
    api.call("PUT", register, bytes("<b>3.50</b>"), "Content-Type", "text/plain").is(200);
    checkpoint();
    api.call("DELETE", register, null).is(200);

    openValues();
    page.fill("dialog", "Prefix", name);
    page.press("dialog", "Show");
    page.see("dialog", "<b>3.50</b>");
    assertEquals(List.of(), page.accessibilityViolations());
    api.get(register).is(404);
    page.press("dialog", "Revert 1 item");
    page.see("dialog + dialog", "names that begin with “" + name);
    api.get(register).is(404);
    page.press("dialog + dialog", "Revert");
    page.see("dialog", "Reverted 1 item.");
    assertEquals("<b>3.50</b>", api.get(register).is(200).text());
    api.call("DELETE", "/checkpoints/" + name, null).is(200);
  }
}
