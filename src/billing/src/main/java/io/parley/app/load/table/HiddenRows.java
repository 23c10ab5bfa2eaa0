package io.parley.app.load.table;

import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.util.BitSet;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The rows of a sheet that a person or a filter has hidden. */
final class HiddenRows {
  private static final int MAX_RANGES = 10;

  private final BitSet lines;
  private final @Nullable String answer;
  private final Consumer<Problem> warnings;
  private boolean reported;

  HiddenRows(BitSet lines, LoadOptions options, Consumer<Problem> warnings) {
    this.lines = lines;
    this.answer = options.text(Option.HIDDEN_ROWS);
    this.warnings = warnings;
  }

  /**
   * Whether the row is left out. The first hidden row gets the question or the note for all of
   * them.
   */
  boolean skips(Row row) {
    if (lines.isEmpty() || !lines.get((int) row.line()) || "keep".equals(answer)) {
      return false;
    }
    if (!reported) {
      reported = true;
      Problem problem = problem((int) row.line());
      if (answer == null) {
        throw new CsvException(row, problem);
      }
      warnings.accept(problem);
    }
    return true;
  }

  private Problem problem(int first) {
    int count = lines.get(first, lines.length()).cardinality();
    String fact =
        count == 1
            ? "line %s is hidden or filtered out in the sheet".formatted(first)
            : "%s rows are hidden or filtered out in the sheet (lines %s)"
                .formatted(count, ranges(first));
    return answer != null
        ? Problem.of(first, fact + (count == 1 ? ", and is left out" : ", and are left out"))
        : Problem.of(
                first,
                fact
                    + ". To leave such rows out, add --hidden-rows skip; to load them too, --hidden-rows keep")
            .or("Leave hidden rows out", Option.HIDDEN_ROWS, "skip")
            .or("Load hidden rows too", Option.HIDDEN_ROWS, "keep");
  }

  private String ranges(int first) {
    StringJoiner ranges = new StringJoiner(", ");
    int from = first;
    for (int shown = 0; from >= 0 && shown < MAX_RANGES; shown++) {
      int to = lines.nextClearBit(from) - 1;
      ranges.add(to == from ? Integer.toString(from) : from + " to " + to);
      from = lines.nextSetBit(to + 1);
    }
    return ranges + (from < 0 ? "" : " and more");
  }
}
