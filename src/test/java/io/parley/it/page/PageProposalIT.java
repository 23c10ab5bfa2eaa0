package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The total that the proposal of a view shows is the total of the first chart. */
@NullMarked
@Tag(Tier.FULL)
class PageProposalIT extends ApiTest {
  @RegisterExtension final WebPage page = new WebPage();

  private final String name = "first-" + UUID.randomUUID();

  @AfterEach
  void deleteTheView() {
    api.call("DELETE", "/views/" + name, null);
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/exports/proposals.txt", delimiter = '|')
  void theAnswersGiveTheFirstChart(String file, String answers, String promised, String charted)
      throws IOException {
    page.emulateZone("Asia/Bangkok");
    page.logIn(server);
    page.browser().get(server.url() + "/parley/#streams?show=load&stream=" + name);
    page.see("Drop a file");
    page.browser()
        .executeScript(
            PageCorrectionsIT.DROP,
            file,
            Files.readString(Path.of("src/test/resources/exports/small", file)));
    page.press("Load");
    page.press("Propose a view");
    page.emulatePhone();
    for (String answer : answers.split(", ", -1)) {
      assertFalse(page.find(".saving button").isEnabled(), answer);
      String[] parts = answer.split("[:=]", 2);
      if (answer.contains("=")) {
        page.choose(parts[0], parts[1]);
      } else if (parts[0].equals("Unit")) {
        page.find("[name=unit]").sendKeys(parts[1]);
      } else {
        page.find(keyed(parts[0]) + keyed(parts[1]) + " input").sendKeys(" ");
      }
    }
    page.seeMatch("main", pattern(promised));
    assertTrue(page.fitsPhone());
    assertEquals(List.of(), page.accessibilityViolations("main"));
    page.press("Save view");
    page.seeMatch(keyed("/answer"), pattern(charted));
    page.find(keyed("/answer") + " figure");
    if (answers.endsWith("Currency:Currency")) {
      String row = "{'Created date (UTC)':'2026-04-03 10:00','Amount':5,'Currency':'gbp'}";
      api.call(
              "POST",
              "/streams/" + name + "/entries",
              bytes(row.replace('\'', '"')),
              "Content-Type",
              JSON)
          .is(201);
      page.click(".sections a[href*='show=rejected']");
      page.see("the unlisted currency GBP");
    }
  }

  private static String pattern(String text) {
    return ("…" + text + "…").replace(" ", "\\s+").replace("…", ".*");
  }
}
