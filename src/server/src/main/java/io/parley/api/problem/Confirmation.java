package io.parley.api.problem;

import io.parley.api.text.Json;
import io.parley.node.writer.Write;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The one way to confirm a harmful change. The node refuses the change and says what would be lost,
 * until the request has {@code confirm=true}. A change that loses nothing needs no confirmation.
 *
 * @param given whether the request has that parameter
 */
@NullMarked
public record Confirmation(boolean given) {
  /** The name of the query parameter. */
  public static final String PARAMETER = "confirm";

  public static final Confirmation NONE = new Confirmation(false);

  /** Refuses an unconfirmed change if it has losses, each of which is a whole sentence. */
  public void require(List<String> losses) {
    if (!given && !losses.isEmpty()) {
      throw refusal(losses, Json.object());
    }
  }

  /**
   * Makes an unconfirmed write fail if it has losses. They are found now, so that the writer does
   * not wait for that. The write fails only when it is staged, so that a repeat under an
   * idempotency key still gets its stored response.
   */
  public <T> Write<T> guard(Write<T> write, Supplier<List<String>> losses) {
    List<String> found = given ? List.of() : losses.get();
    if (found.isEmpty()) {
      return write;
    }
    return new Write<>(
        batch -> {
          throw refusal(found, Json.object());
        },
        write.bytes());
  }

  /** The response that asks for a confirmation, with figures for programs. */
  public static RequestException refusal(List<String> losses, JsonObjectBuilder figures) {
    String loss = String.join(" ", losses);
    return new RequestException(
        ProblemKind.CONFIRMATION_REQUIRED,
        loss + " To accept that, repeat the request with ?confirm=true.",
        figures.add("loss", loss).build());
  }
}
