package io.parley.it.page;

import static io.parley.it.page.WebPage.keyed;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Receiver;
import io.parley.it.support.SinkTargets;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the page's Sinks view. */
@NullMarked
@Tag(Tier.DEFAULT)
class PageSinksIT extends ApiTest {
  @RegisterExtension final WebPage page = new WebPage();

  /** Of the sink and its stream. */
  private final String name = "hook-" + System.nanoTime();

  private final String sink = "/sinks/" + name;

  @AfterEach
  void deleteTheSink() {
    api.call("DELETE", sink, null);
  }

  @Test
  void anAdministratorCreatesAWebhookAndReplaysWhatItRefused() throws IOException {
    Receiver.Hook hook = SinkTargets.hook();
    api.post("/streams/" + name + "/entries", LINES, "{\"item\":\"green tea\"}\n").is(201);
    page.logIn(server);
    page.open("sinks", "New sink");
    page.press("New sink");
    page.fill("dialog", "Name", name);
    page.fill("dialog", "Streams", name);
    page.fill("dialog", "URL", hook.url());
    page.fill("dialog", "Secret file", SinkTargets.SECRET);
    page.click("[name=park]");
    page.click("[name=paused]");
    page.press("dialog", "Create");
    page.see("The sink is paused");
    page.press("Test");
    page.see("The test passed");

    hook.respondWith(422);
    page.press("Resume");
    page.see(keyed("Parked entries") + " [data-label=Error]", "422");
    assertEquals(List.of(), page.accessibilityViolations());
    hook.respondWith(204);
    page.press("Replay all");
    eventually(
        "the replayed entry",
        hook::accepted,
        all -> all.stream().anyMatch(one -> one.body().contains("green tea")));

    page.click(keyed("Definition") + " a[href^='#groups']");
    page.click(keyed("/sink") + " a");
    page.find(keyed("Definition"));
    page.press("Delete");
    page.press("dialog", "Delete");
    page.see("New sink");
    api.get(sink).is(404);
  }
}
