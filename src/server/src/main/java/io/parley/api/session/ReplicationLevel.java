package io.parley.api.session;

import io.parley.api.http.Preferences;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import jakarta.servlet.http.HttpServletRequest;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How many nodes a write must reach.
 *
 * @param count maps the total number of nodes to the required number
 * @param patience how long to wait for them
 */
public record ReplicationLevel(IntUnaryOperator count, Duration patience) {
  public static final String HEADER = "Parley-Nodes";

  private static final int DEFAULT_SECONDS = 10;

  /** Shorter than the response timeout. */
  private static final int MAX_SECONDS = 25;

  /**
   * The level that a request asks for, if any.
   *
   * @throws RequestException if the level is invalid
   */
  public static Optional<ReplicationLevel> of(HttpServletRequest request) {
    List<String> levels = Collections.list(request.getHeaders(HEADER));
    return levels.isEmpty()
        ? Optional.empty()
        : of(
            String.join(", ", levels),
            String.join(", ", Collections.list(request.getHeaders(Preferences.HEADER))));
  }

  /** The level for the values of {@link #HEADER} and {@code Prefer}. */
  public static Optional<ReplicationLevel> of(@Nullable String text, @Nullable String preference) {
    if (text == null) {
      return Optional.empty();
    }
    IntUnaryOperator count;
    if (text.equalsIgnoreCase("all")) {
      count = nodes -> nodes;
    } else if (text.equalsIgnoreCase("majority")) {
      count = nodes -> nodes / 2 + 1;
    } else if (text.matches("[1-9][0-9]{0,3}")) {
      int fixed = Integer.parseInt(text);
      count = nodes -> fixed;
    } else {
      throw RequestException.invalid(
          "%s: got %s, want a number of nodes from 1, majority, or all"
              .formatted(HEADER, Quoted.of(text)));
    }
    return Optional.of(new ReplicationLevel(count, wait(preference)));
  }

  /** The wait preference of RFC 7240, section 4.3. */
  private static Duration wait(@Nullable String preference) {
    return Duration.ofSeconds(
        Preferences.value(List.of(preference == null ? "" : preference), "wait")
            .filter(seconds -> seconds.matches("[0-9]+"))
            .map(seconds -> new BigInteger(seconds).min(BigInteger.valueOf(MAX_SECONDS)).intValue())
            .orElse(DEFAULT_SECONDS));
  }
}
