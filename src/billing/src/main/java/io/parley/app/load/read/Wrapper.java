package io.parley.app.load.read;

import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import io.parley.json.JsonLibrary;
import io.parley.text.TextFile;
import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the arrays of records in a <b>wrapper</b>, which is a JSON object such as {@code
 * {"Records":[…]}}, and words the advice to name one of them with {@code --records}.
 */
final class Wrapper {
  private static final int MAX_DEPTH = 3;
  private static final int MAX_CHOICES = 5;

  /**
   * An array of objects.
   *
   * @param parent the path of the object that has it, with a dot; empty at the top
   * @param members the names in its first record
   */
  record Array(String parent, String name, Set<String> members) {
    String path() {
      return parent + name;
    }

    /** The value of {@code --records} for all arrays of its object. */
    String wildcard() {
      return parent.replaceFirst("\\.$", "/") + "*";
    }

    /**
     * Whether both arrays seem to have the same kind of records. Daily rows and their monthly sums
     * share the names of their amounts too, so over three quarters of the names must be equal.
     */
    boolean isLike(Array other) {
      long shared = members.stream().filter(other.members::contains).count();
      return 4 * shared > 3L * Math.min(members.size(), other.members.size());
    }
  }

  private Wrapper() {}

  /** The path, with a dot, of the object whose arrays a wildcard names; null for another path. */
  static @Nullable String parentOf(String records) {
    return records.matches("(?s)(.+[./])?\\*")
        ? records.replaceFirst("[./]\\*$", ".").replaceFirst("^\\*$", "")
        : null;
  }

  /**
   * The arrays of records, if a text's first line begins an object around them. An order with its
   * items is no wrapper, unless it is all that the text has.
   */
  static List<Array> around(String beginning) {
    String start = TextFile.trim(beginning);
    List<String> lines = start.lines().limit(2).toList();
    Object first = lines.size() < 2 ? null : JsonValues.parse(lines.get(0));
    // If the first line is a whole JSON value and more lines follow, it is one record of many. An
    // object with a single member, such as {"Records":[…]}, is still taken for a wrapper.
    boolean oneOfMany = first != null && !(first instanceof Map<?, ?> map && map.size() == 1);
    return oneOfMany ? List.of() : arrays(start);
  }

  /** The other values of {@code --records} that give some of the same records. */
  static List<String> overlapping(String start, String records) {
    String parent = parentOf(records);
    List<Array> all = arrays(TextFile.trim(start));
    return parent != null
        ? all.stream().filter(one -> one.parent.equals(parent)).map(Array::path).toList()
        : all.stream()
            .filter(one -> one.path().equals(records) && all.size() > 1)
            .map(Array::wildcard)
            .toList();
  }

  /** The array with which a text begins, if it has objects. The text may break off. */
  static Stream<Array> array(String parent, String name, String start) {
    // The array is made the member of an object, because that is what arrays() searches.
    return arrays("{\"\":" + start).stream()
        .limit(1)
        .map(found -> new Array(parent, name, found.members));
  }

  /** The arrays of objects in the object with which a text begins, or a part of it. */
  private static List<Array> arrays(String start) {
    List<Array> arrays = new ArrayList<>();
    try (JsonParser parser = JsonLibrary.PROVIDER.createParser(new StringReader(start))) {
      if (parser.next() == JsonParser.Event.START_OBJECT) {
        collect(parser, "", 1, arrays);
      }
      return arrays;
    } catch (JsonException | NoSuchElementException e) {
      // The text breaks off, or is no JSON.
      return arrays;
    }
  }

  private static void collect(JsonParser parser, String prefix, int depth, List<Array> arrays) {
    while (arrays.size() < MAX_CHOICES && parser.next() == JsonParser.Event.KEY_NAME) {
      String name = parser.getString();
      JsonParser.Event event = parser.next();
      if (event == JsonParser.Event.START_OBJECT && depth < MAX_DEPTH) {
        collect(parser, prefix + name + ".", depth + 1, arrays);
        continue;
      }
      int open = depthChange(event);
      if (event == JsonParser.Event.START_ARRAY) {
        JsonParser.Event first = parser.next();
        if (first == JsonParser.Event.START_OBJECT) {
          Set<String> members = new HashSet<>();
          arrays.add(new Array(prefix, name, members));
          while (parser.next() == JsonParser.Event.KEY_NAME) {
            members.add(parser.getString());
            skip(parser, depthChange(parser.next()));
          }
        } else {
          open += depthChange(first);
        }
      }
      skip(parser, open);
    }
  }

  /**
   * Reads on until so many open objects and arrays are closed, and gives up at a depth of 100. The
   * parser's own methods for skipping are avoided, because they may loop if the text breaks off.
   */
  private static void skip(JsonParser parser, int levels) {
    for (int open = levels; open > 0 && open < 100; ) {
      open += depthChange(parser.next());
    }
  }

  private static int depthChange(JsonParser.Event event) {
    return switch (event) {
      case START_OBJECT, START_ARRAY -> 1;
      case END_OBJECT, END_ARRAY -> -1;
      default -> 0;
    };
  }

  /**
   * Adds to a fault the values of {@code --records} that would mend it. There is at least one
   * array.
   */
  static Problem problem(String place, String fault, List<Array> arrays) {
    List<Array> groups =
        arrays.stream().filter(one -> leadsLikeArrays(one, arrays)).limit(1).toList();
    List<String> values =
        Stream.concat(
                groups.stream().map(one -> "'" + one.wildcard() + "'"),
                arrays.stream().map(Array::path))
            .toList();
    Problem problem =
        Problem.at(
            place,
            "%s. For an entry for each record in it, add --records %s"
                .formatted(fault, String.join(" or --records ", values)));
    for (Array group : groups) {
      problem = orAll(problem, group);
    }
    for (Array one : arrays) {
      String label = arrays.size() == 1 ? "One entry for each record in " : "Only the records in ";
      problem = problem.or(label + one.path(), Option.RECORDS, one.path());
    }
    return problem;
  }

  /** Whether its object has other arrays, and all are like it. */
  private static boolean leadsLikeArrays(Array array, List<Array> all) {
    List<Array> beside = all.stream().filter(one -> one.parent.equals(array.parent)).toList();
    return beside.size() > 1 && beside.stream().allMatch(array::isLike);
  }

  private static Problem orAll(Problem problem, Array array) {
    String where = array.parent.isEmpty() ? "" : " in " + array.parent.replaceFirst("\\.$", "");
    return problem.or(
        "One entry for each record of all arrays" + where, Option.RECORDS, array.wildcard());
  }

  /** Names the arrays of records beside the one that was read. There is at least one. */
  static Problem leftOut(Array read, List<Array> others) {
    List<String> paths = others.stream().limit(MAX_CHOICES).map(Array::path).toList();
    String fact =
        "only %s is read, and the records in %s%s are left out"
            .formatted(
                read.path(),
                String.join(", ", paths),
                others.size() > paths.size() ? " and other arrays" : "");
    return others.stream().allMatch(read::isLike)
        ? orAll(
            Problem.of(
                "%s. To load them all, give --records '%s'".formatted(fact, read.wildcard())),
            read)
        : Problem.of(fact);
  }
}
