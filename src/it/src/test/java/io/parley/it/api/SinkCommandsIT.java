package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.Run;
import io.parley.it.Tier;
import io.parley.it.support.Admin;
import io.parley.it.support.Receiver;
import io.parley.it.support.SinkTargets;
import java.io.ByteArrayInputStream;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands for sinks, against a real node and a receiver. */
@NullMarked
@Tag(Tier.DEFAULT)
class SinkCommandsIT extends ApiTest {
  private final String name = "cli" + UUID.randomUUID();
  private final Receiver.Hook hook = SinkTargets.hook();

  private Run sinks(String command, Object... more) {
    return piped("", "sinks", command, name, more);
  }

  private Run piped(String input, Object... arguments) {
    return Run.reading(
        new ByteArrayInputStream(input.getBytes(UTF_8)),
        Map.of(
            "PARLEY_URL",
            server.url(),
            "PARLEY_USER",
            Admin.NAME,
            "PARLEY_PASSWORD_FILE",
            Admin.file().toString()),
        false,
        arguments);
  }

  @Test
  void aWebhookIsDefinedTestedOperatedAndDeleted() {
    piped("\"order-7\"\n", "append", name).expect(0);
    Object[] webhook = {"--webhook", hook.url(), "--secret", SinkTargets.SECRET, "--park"};
    sinks("define", "--stream", name, webhook, "--paused").expect(0, "Created", "it is paused");
    try {
      String shown = sinks("show", "--definition").expect(0).out();
      piped(shown, "sinks", "define", name).expect(0, "unchanged");
      sinks("test").expect(0, "Passed", "204");
      hook.respondWith(422);
      sinks("test").expect(1, "Failed", "422");

      sinks("resume").expect(0);
      eventually("the entry is parked", () -> sinks("parked").expect(0, name, "422"));
      hook.respondWith(204);
      sinks("replay", "--all").expect(0, "1 entry");
      eventually("the entry is replayed", () -> sinks("show", "--json").expect(0, "\"parked\":0"));
      assertTrue(hook.accepted().stream().anyMatch(one -> one.body().contains("order-7")));
      assertEquals(1, sinks("parked").expect(0).out().lines().count());

      sinks("pause").expect(0);
      sinks("rewind", "beginning").expect(0, "to the beginning; it is paused");
      piped("", "sinks").expect(0, name, "paused");
    } finally {
      sinks("delete").expect(0, "Deleted");
    }
    sinks("show").expect(6, name);
  }
}
