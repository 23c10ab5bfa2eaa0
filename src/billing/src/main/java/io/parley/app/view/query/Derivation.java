package io.parley.app.view.query;

import io.parley.app.view.EventTime;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.ViewLimits;
import io.parley.app.view.Window;
import io.parley.app.view.formula.Formula;
import io.parley.app.view.formula.TotalNames.WindowFunction;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The formulas over totals of one query, from its parameters {@code derive} and {@code having}, as
 * a list of steps. {@link DerivationParser} makes it, and {@link DerivedRows} runs it.
 *
 * <p>A row of the result has numbered <b>slots</b>. The first ones hold the view's values, and each
 * {@link Step} fills one more from the slots before it. A call such as {@code previous(a / b)}
 * becomes two steps: one computes the argument in every row, and one copies that slot from another
 * row. So calls can nest, although {@link DerivedRows} sees each row only once.
 *
 * @param first the slot of the first step
 * @param having the slot that must be true for a row to be shown
 * @param inputs the positions of the view's values that the steps read
 * @param totalled the slots that {@code total} needs of all groups together
 * @param lookback how many windows before a row {@code previous} reads
 * @param from the start of the first window that is shown. The query may select earlier ones for
 *     the lookback
 * @param warnings say why a formula may not give what was meant
 */
public record Derivation(
    int first,
    List<Step> steps,
    OptionalInt having,
    List<Integer> inputs,
    Set<Integer> totalled,
    int lookback,
    long from,
    List<Warning> warnings) {
  public static final Derivation NONE =
      new Derivation(
          ViewLimits.VALUES,
          List.of(),
          OptionalInt.empty(),
          List.of(),
          Set.of(),
          0,
          Label.ALWAYS,
          List.of());

  /** Says how a slot gets its value. */
  public sealed interface Step {}

  /**
   * Evaluates a formula over the earlier slots. The name is that of the result's column. For the
   * argument of a call, it is the name of the enclosing formula, which error messages show.
   */
  record Computed(String name, Formula formula) implements Step {}

  /**
   * Copies one of the texts by which the row is grouped, given its position in {@link
   * TotalsQuery#by}.
   */
  record GroupText(int position) implements Step {}

  /** Applies {@code total}, {@code previous} or {@code running} to the slot {@code argument}. */
  record Call(WindowFunction function, int argument) implements Step {}

  public boolean isDerived(int slot) {
    return slot >= first;
  }

  public int slots() {
    return first + steps.size();
  }

  /** The name of one of {@link TotalsQuery#values}. */
  public String name(ViewDefinition view, int slot) {
    return isDerived(slot)
        ? ((Computed) steps.get(slot - first)).name()
        : view.values().get(slot).name();
  }

  /** Whether a row depends on all earlier windows. */
  public boolean isRunning() {
    return steps.stream()
        .anyMatch(step -> step instanceof Call call && call.function() == WindowFunction.RUNNING);
  }

  public boolean needsWindow() {
    return lookback > 0 || isRunning();
  }

  /** The earliest time that {@code previous} reads for the window that has this time. */
  public long lookBack(ViewDefinition view, Window window, long time) {
    long start = view.start(window, time);
    for (int i = 0; i < lookback && start > EventTime.MIN; i++) {
      start = view.start(window, start - 1);
    }
    return Math.max(EventTime.MIN, start);
  }
}
