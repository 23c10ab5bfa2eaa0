package io.parley.api.http;

import io.parley.api.problem.RequestException;
import io.parley.api.text.Quoted;
import io.parley.text.internal.DurationText;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Treats an empty query parameter as absent, as a script sends it on its first call. */
public final class Queries {
  /**
   * The parameters of a watch that give a name prefix. They stay even if empty, because the empty
   * prefix selects every name.
   */
  private static final Set<String> MEANINGFUL =
      Set.of("counters=", "maxima=", "registers=", "sets=", "maps=");

  private Queries() {}

  /**
   * The raw query without its empty parameters; null if none is left. A name without {@code =}
   * stays, because {@code ?atomic} must not silently mean false.
   */
  public static @Nullable String withoutEmptyValues(String path, @Nullable String query) {
    if (query == null) {
      return null;
    }
    String kept =
        Arrays.stream(query.split("&"))
            .filter(part -> part.indexOf('=') != part.length() - 1 || isKept(path, part))
            .collect(Collectors.joining("&"));
    return kept.isEmpty() ? null : kept;
  }

  /**
   * Whether an empty parameter is passed on. Dropping an empty key or field would give a script
   * with an unset variable all customers' figures, and dropping an empty series would give it
   * another application's checkpoints. The resources refuse these instead.
   */
  private static boolean isKept(String path, String empty) {
    return MEANINGFUL.contains(empty)
        || (empty.equals("series=") && path.contains(Paths.BASE + "/checkpoints"))
        || (path.contains(Paths.BASE + "/views/")
            && (empty.equals("key=") || empty.equals("having=") || empty.startsWith("field.")));
  }

  /** Parses the parameter {@code wait}. */
  public static Duration maxWait(@Nullable String text, Duration byDefault) {
    if (text == null) {
      return byDefault;
    }
    try {
      Duration wait = DurationText.parse(text, DurationText.TIMEOUT).longest();
      if (wait.isNegative()) {
        throw RequestException.invalid(
            "wait: got %s, want zero or more".formatted(Quoted.of(text)));
      }
      return wait;
    } catch (DateTimeParseException e) {
      throw RequestException.invalid(
          "wait: got %s, want %s"
              .formatted(Quoted.of(text), DurationText.want(e, DurationText.FORMS)));
    }
  }
}
