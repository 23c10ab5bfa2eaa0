package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.problem;
import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;

class RevertCommandTest extends ScriptedFixture {
  @Test
  void aRevertWhoseNodeDiesIsPartlyDoneAndSafeToRepeat() {
    cluster.next(
        "/checkpoints/c/revert",
        exchange -> {
          exchange.sendResponseHeaders(200, 1000);
          exchange.getResponseBody().write("{\"percent\":70}\n".getBytes(UTF_8));
          exchange.getResponseBody().flush();
          throw new IllegalStateException("The server closes the connection");
        },
        problem(409, "conflict", "Another revert is under way"));
    parley("checkpoints revert c --preview p").expect(3, "may be partly done", "safe to repeat");
    parley("checkpoints revert c --preview p").expect(6, "Another revert");
  }
}
