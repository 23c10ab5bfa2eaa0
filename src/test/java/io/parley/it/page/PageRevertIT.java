package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The values of a checkpoint on the page. */
@Tag(Tier.DEFAULT)
class PageRevertIT extends ApiTest {
  @RegisterExtension final WebPage page = new WebPage();

  private final String name = "r" + UUID.randomUUID();

  @Test
  void aDeletionIsShownAndThenReverted() throws IOException {
    String register = "/registers/" + name;
    api.call("PUT", register, bytes("<b>3.50</b>"), "Content-Type", "text/plain").is(200);
    String opening = "{\"id\":\"%s\",\"expectedNodes\":[\"n1\"]}".formatted(name);
    api.call("POST", "/checkpoints", bytes(opening), "Content-Type", JSON).is(201);
    eventually(
        "it is complete",
        () -> api.get("/checkpoints/" + name).json().getString("status"),
        "complete"::equals);
    api.call("DELETE", register, null).is(200);

    page.logIn(server);
    page.open("checkpoints", name);
    page.click(keyed(name));
    page.press("Values and revert");
    page.fill("dialog", "Prefix", name);
    page.press("dialog", "Show");
    page.see("dialog", "<b>3.50</b>");
    assertEquals(List.of(), page.accessibilityViolations());
    api.get(register).is(404);
    page.press("dialog", "Revert 1 item");
    page.see("dialog", "Reverted 1 item.");
    assertEquals("<b>3.50</b>", api.get(register).is(200).text());
    api.call("DELETE", "/checkpoints/" + name, null).is(200);
  }
}
