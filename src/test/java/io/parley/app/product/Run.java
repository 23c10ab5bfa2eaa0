package io.parley.app.product;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The outcome of some steps.
 *
 * @param failure null if the product has agreed with the model
 */
record Run(
    Setup setup,
    List<Step> steps,
    List<String> trace,
    Set<String> reached,
    Excuses excuses,
    Throwable failure) {
  static Run of(Setup setup, List<Step> steps) {
    List<String> trace = new ArrayList<>();
    try (World world = new World(setup, trace)) {
      return new Run(setup, steps, trace, world.run(steps), world.excuses(), null);
    } catch (SQLException | RuntimeException | AssertionError e) {
      return new Run(setup, steps, trace, Set.of(), new Excuses(), e);
    }
  }

  /** What is broken, without the details; empty if nothing is. */
  String rule() {
    if (failure instanceof Disagreement disagreement) {
      return disagreement.rule;
    }
    return failure == null ? "" : failure.getClass().getName();
  }

  /** Leaves steps out as long as the same rule breaks, and tries at most so many runs. */
  Run shrunk(int runs) {
    Run best = this;
    int left = runs;
    for (int size = steps.size() / 4; size > 0; size /= 2) {
      for (int end = best.steps.size(); end > 0 && left > 0; end -= size, left--) {
        List<Step> fewer = new ArrayList<>(best.steps);
        fewer.subList(Math.max(0, end - size), end).clear();
        Run next = of(setup, fewer);
        best = next.rule().equals(rule()) ? next : best;
      }
    }
    return best;
  }

  String report() {
    return "%s%n%s%n%s%nTo keep it, add this to src/test/resources/product/cases.txt:%n%s | %s"
        .formatted(
            setup,
            String.join(System.lineSeparator(), trace),
            failure,
            rule(),
            new Script(setup, steps));
  }
}
