package io.parley.app.load.read;

import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.json.JsonLibrary;
import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;

/** Finds the records in a JSON object such as {@code {"Records":[…]}}, to suggest the option. */
final class Wrapper {
  private static final int MAX_DEPTH = 3;
  private static final int MAX_CHOICES = 5;

  private Wrapper() {}

  /** The paths of the arrays of objects in the object with which a text begins, or a part of it. */
  static List<String> paths(String start) {
    List<String> paths = new ArrayList<>();
    try (JsonParser parser = JsonLibrary.PROVIDER.createParser(new StringReader(start))) {
      if (parser.next() == JsonParser.Event.START_OBJECT) {
        collect(parser, "", 1, paths);
      }
      return paths;
    } catch (JsonException | NoSuchElementException e) {
      // The text breaks off, or is no JSON.
      return paths;
    }
  }

  private static void collect(JsonParser parser, String prefix, int depth, List<String> paths) {
    while (paths.size() < MAX_CHOICES && parser.next() == JsonParser.Event.KEY_NAME) {
      String path = prefix + parser.getString();
      JsonParser.Event event = parser.next();
      if (event == JsonParser.Event.START_OBJECT && depth < MAX_DEPTH) {
        collect(parser, path + ".", depth + 1, paths);
        continue;
      }
      int open = change(event);
      if (event == JsonParser.Event.START_ARRAY) {
        JsonParser.Event first = parser.next();
        if (first == JsonParser.Event.START_OBJECT) {
          paths.add(path);
        }
        open += change(first);
      }
      // The parser's own methods for skipping need not end when the text breaks off.
      while (open > 0 && open < 100) {
        open += change(parser.next());
      }
    }
  }

  private static int change(JsonParser.Event event) {
    return switch (event) {
      case START_OBJECT, START_ARRAY -> 1;
      case END_OBJECT, END_ARRAY -> -1;
      default -> 0;
    };
  }

  /** {@code paths} is not empty. */
  static Problem problem(String place, String fault, List<String> paths) {
    Problem problem =
        Problem.at(
            place,
            "%s; for an entry for each record in it, add --records %s"
                .formatted(fault, String.join(" or --records ", paths)));
    for (String path : paths) {
      problem = problem.or("One entry for each record in " + path, Option.RECORDS, path);
    }
    return problem;
  }
}
