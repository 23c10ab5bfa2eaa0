package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.it.support.NodeClient;
import io.parley.it.support.NodeClient.Answer;
import jakarta.json.JsonObject;
import org.jspecify.annotations.NullMarked;

/** Closes a period, which is given as its path. */
@NullMarked
final class Periods {
  private Periods() {}

  /**
   * Returns the new statement with its lines, once it is final. It must have this number, and may
   * be partial.
   */
  static JsonObject close(NodeClient node, String period, int number) {
    Answer closed =
        eventually(
            "the closing of " + period,
            () -> Calls.accepting(node, "POST", period + "/statements"),
            response -> response.status() < 300);
    assertEquals(number, closed.json().getInt("number"), closed.body());
    return awaitFinal(node, period, number);
  }

  static JsonObject awaitFinal(NodeClient node, String period, int number) {
    return eventually(
        "statement " + number + " is final",
        () -> get(node, period + "/statements/" + number),
        statement -> statement.getString("status").equals("final"));
  }
}
