package io.parley.client.internal.write;

import io.parley.client.RefusedException;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's answer to one line of a batch.
 *
 * @param body the answer that the write would get outside a batch
 * @param refusal why the write was refused; null if it succeeded
 */
public record LineResult(String body, @Nullable RefusedException refusal) {
  private static final int FIRST_REFUSAL = 300;

  /** Parses a batch's answer. Throws an unchecked exception unless it has one item per line. */
  static List<LineResult> all(Calls calls, HttpResponse<byte[]> response, Batch batch) {
    String items = Calls.object(response).json("items");
    // An atomic batch is one Line, whose result is the whole response. It cannot fail in part.
    if (batch.isAtomic()) {
      return List.of(new LineResult(Calls.json(response), null));
    }
    int lines = batch.lines().size();
    List<LineResult> all =
        Json.items(items).stream().map(item -> of(calls, item, response)).toList();
    if (all.size() != lines) {
      throw new IllegalStateException("answer: got %d items, want %d".formatted(all.size(), lines));
    }
    return all;
  }

  public static LineResult of(Calls calls, String item, HttpResponse<byte[]> response) {
    JsonObject members = Json.members(item);
    int status = Integer.parseInt(members.json("status"));
    String body = members.json("body");
    return new LineResult(
        body, status < FIRST_REFUSAL ? null : calls.refusal(status, body, response));
  }
}
