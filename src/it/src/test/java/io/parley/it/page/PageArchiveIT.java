package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the archive's policy and backups on the page. */
@NullMarked
@Tag(Tier.FULL)
class PageArchiveIT extends ApiTest {
  @RegisterExtension final WebPage page = new WebPage();

  @Test
  void anAdministratorSetsAnArchivePolicyAndBacksUp() throws IOException {
    String name = "cold-" + System.nanoTime();
    api.post("/streams/" + name + "/entries", "text/plain", "one").is(201);
    page.logIn(server);
    page.open("storage", "largest first");
    page.see(keyed("Archive"), "Available");
    page.fill("main", "Filter", name);
    page.press(keyed(name), "Edit");
    page.fill("[aria-label='Archive after']", "Age", "30d");
    page.press("Save");
    page.see(keyed(name) + " [data-label='Archive after']", "30d");
    assertFalse(api.get("/streams/" + name).is(200).json().containsKey("retention"));

    page.open("administration", "Backups");
    page.press("Back up now");
    page.see("Backup started");
    String file =
        api.get("/backups").is(200).json().getJsonArray("items").getJsonObject(0).getString("name");
    page.see(keyed(file), "Complete");
    assertEquals(List.of(), page.accessibilityViolations(keyed("Backups")));
    page.emulatePhone();
    assertTrue(page.fitsPhone());
  }
}
