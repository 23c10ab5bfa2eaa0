package io.parley.api.text;

import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Whether text is one JSON value and nothing else (RFC 8259), with no name twice in an object.
 *
 * <p>Reads event by event, so nesting costs no stack; beyond {@link #MAX_DEPTH} it is refused,
 * because a later reader may parse it recursively.
 */
public final class JsonText {
  /** Far beyond what people write, far below what overflows a stack. */
  public static final int MAX_DEPTH = 100;

  private JsonText() {}

  /** For a caller that checks these rules as it reads, and asks for the fault only if it fails. */
  public static JsonParser parser(String text) {
    return Json.PROVIDER.createParser(new StringReader(text));
  }

  /** What is wrong with {@code text} and where; empty if nothing is. */
  public static Optional<JsonFault> fault(String text) {
    return fault(text, MAX_DEPTH);
  }

  private static Optional<JsonFault> fault(String text, int maxDepth) {
    return isValid(text, maxDepth)
        ? Optional.empty()
        : Optional.of(JsonDiagnosis.of(text, maxDepth));
  }

  /** As {@link #fault(String)}, for an array whose items may each nest to the full depth. */
  public static Optional<JsonFault> faultOfArray(String text) {
    return fault(text, MAX_DEPTH + 1);
  }

  private static boolean isValid(String text, int maxDepth) {
    Deque<Set<String>> names = new ArrayDeque<>();
    try (JsonParser parser = parser(text)) {
      if (!parser.hasNext()) {
        return false;
      }
      while (parser.hasNext()) {
        switch (parser.next()) {
          case START_OBJECT, START_ARRAY -> {
            names.push(new HashSet<>());
            if (names.size() > maxDepth) {
              return false;
            }
          }
          case END_OBJECT, END_ARRAY -> names.pop();
          case KEY_NAME -> {
            String name = parser.getString();
            if (!names.getFirst().add(name)) {
              return false;
            }
          }
          default -> {}
        }
      }
      return true;
    } catch (JsonException | java.util.NoSuchElementException e) {
      return false;
    }
  }
}
