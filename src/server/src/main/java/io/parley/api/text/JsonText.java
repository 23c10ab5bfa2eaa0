package io.parley.api.text;

import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.NoSuchElementException;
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

  /** As {@link #fault(String)}, for an array whose items may each nest to the full depth. */
  public static Optional<JsonFault> faultOfArray(String text) {
    return fault(text, MAX_DEPTH + 1);
  }

  /** An object or array that has begun, with the names so far. */
  private record Open(Event start, Set<String> names) {}

  private static Optional<JsonFault> fault(String text, int maxDepth) {
    // Asking for the position costs an object for each event, so only a second pass does that.
    return read(text, maxDepth, false).flatMap(unplaced -> read(text, maxDepth, true));
  }

  private static Optional<JsonFault> read(String text, int maxDepth, boolean locates) {
    JsonDiagnosis diagnosis = new JsonDiagnosis(text);
    Deque<Open> open = new ArrayDeque<>();
    Event last = null;
    long end = 0;
    try (JsonParser parser = parser(text)) {
      while (last == null || parser.hasNext()) {
        last = parser.next();
        switch (last) {
          case START_OBJECT, START_ARRAY -> {
            if (open.size() == maxDepth) {
              return Optional.of(
                  diagnosis.ofNext(end, "values nested deeper than " + maxDepth, "at most that"));
            }
            open.push(new Open(last, last == Event.START_OBJECT ? new HashSet<>() : Set.of()));
          }
          case END_OBJECT, END_ARRAY -> open.pop();
          case KEY_NAME -> {
            String name = parser.getString();
            if (!open.getFirst().names().add(name)) {
              String twice = "the name %s twice in one object".formatted(Quoted.of(name));
              return Optional.of(diagnosis.ofNext(end, twice, "it once"));
            }
          }
          default -> {}
        }
        end = locates ? parser.getLocation().getStreamOffset() : 0;
      }
      return Optional.empty();
    } catch (JsonException | NoSuchElementException e) {
      return Optional.of(
          diagnosis.after(last, end, open.isEmpty() ? null : open.getFirst().start()));
    }
  }
}
