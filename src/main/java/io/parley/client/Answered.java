package io.parley.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's answer to one line of a batch.
 *
 * @param body the answer that the write would get outside a batch
 * @param refusal why the write was refused; null if it succeeded
 */
record Answered(String body, @Nullable RefusedException refusal) {
  private static final int FIRST_REFUSAL = 300;

  /** Parses a batch's answer. Throws an unchecked exception unless it has one item per line. */
  static List<Answered> all(String answer, int lines) {
    List<Answered> all =
        Json.items(Json.members(answer).json("items")).stream().map(Answered::of).toList();
    if (all.size() != lines) {
      throw new IllegalStateException("answer: got %d items, want %d".formatted(all.size(), lines));
    }
    return all;
  }

  private static Answered of(String item) {
    JsonObject members = Json.members(item);
    int status = Integer.parseInt(members.json("status"));
    String body = members.json("body");
    return new Answered(body, status < FIRST_REFUSAL ? null : Calls.refusal(status, body));
  }
}
