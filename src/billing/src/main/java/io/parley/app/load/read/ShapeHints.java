package io.parley.app.load.read;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.LoadOptions;
import io.parley.app.load.option.Option;
import io.parley.app.load.option.Problem;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Suggests {@code --records} or {@code --lines} during one pass over JSON, if the input has arrays
 * whose elements the user probably wants as entries.
 */
final class ShapeHints {
  static final ShapeHints NONE = new ShapeHints(null, LoadOptions.NONE, false);

  /** Null if the input cannot be an object around records. */
  private final @Nullable TextReader text;

  private boolean offersLines;

  /**
   * Starts a pass. Storing a whole order as one entry is no mistake, so {@code --lines} is
   * suggested only in a dry run.
   */
  ShapeHints(@Nullable TextReader text, LoadOptions options, boolean dryRun) {
    this.text = options.namesOtherFormat() ? null : text;
    this.offersLines = dryRun && !options.has(Option.LINES, Option.CLOUDEVENTS);
  }

  /**
   * Gives the hint that a line calls for, if any. {@code --lines} is suggested only once.
   *
   * @param whole whether the line may be all of the input, and so may be a {@link Wrapper}
   */
  void see(Line line, boolean whole, Consumer<Problem> warnings) {
    List<Wrapper.Array> arrays = whole ? wrapped() : List.of();
    Problem offer = offersLines && arrays.isEmpty() ? OrderSplitter.offer(line) : null;
    if (offer != null) {
      offersLines = false;
      warnings.accept(offer);
    } else if (!arrays.isEmpty()) {
      warnings.accept(Wrapper.problem(line.place(), "the whole object becomes one entry", arrays));
    }
  }

  /** Explains a fault in the first line, if that begins an object around records. */
  void requireNoWrapper(String place) {
    List<Wrapper.Array> arrays = wrapped();
    if (!arrays.isEmpty()) {
      throw new BadLineException(
          Wrapper.problem(
              place,
              "the input is one JSON object that contains the records, and does not have a record on each line",
              arrays));
    }
  }

  private List<Wrapper.Array> wrapped() {
    return text == null ? List.of() : Wrapper.around(text.beginning());
  }
}
