package io.parley.app.statement.service;

import io.parley.app.statement.Line;
import io.parley.app.view.Measure;
import io.parley.replica.Entry;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Finds, for each {@code latest} value of a view, the line of a new statement that holds the newest
 * text. The summary refers to that line instead of storing the text, so that erasing the line
 * erases the text.
 */
final class LatestLines {
  private final List<Measure> values;
  private final Queue<Line> unwritten = new ArrayDeque<>();

  /** By the name of a value, the position of its newest entry so far. */
  private final Map<String, String> newest = new HashMap<>();

  /** By the name of a value, the version of the line with that entry; 0 if the text is unknown. */
  private final Map<String, Long> versions = new HashMap<>();

  LatestLines(List<Measure> values) {
    this.values = values;
  }

  void add(Line line) {
    unwritten.add(line);
  }

  /**
   * Matches a committed entry with the next added line. Entries that come before any line, such as
   * lists of identities, are ignored.
   */
  void written(Entry entry) {
    Line line = unwritten.poll();
    for (int i = 0; line != null && i < values.size(); i++) {
      if (values.get(i).kind() == Measure.Kind.LATEST && line.values().get(i) != null) {
        String name = values.get(i).name();
        String position = newestPosition(line, i);
        if (newest
            .merge(name, position, BinaryOperator.minBy(Comparator.<String>naturalOrder()))
            .equals(position)) {
          versions.put(name, position.isEmpty() ? 0 : entry.version());
        }
      }
    }
  }

  /**
   * The position of a line's newest entry. Positions are texts that sort the newest first. A line
   * without groups gives the empty text, which wins, because any of its entries may be the newest.
   */
  private static String newestPosition(Line line, int value) {
    return line.groups().stream()
        .flatMap(group -> Stream.ofNullable(group.sums().parts(value)))
        .min(Comparator.naturalOrder())
        .orElse("");
  }

  Map<String, Long> versions() {
    return Map.copyOf(versions);
  }
}
