package io.parley.app.product;

import io.parley.Seeds;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Takes steps in a new {@link World}, and keeps what has happened. */
final class Run {
  final Setup setup;

  /** The steps that were possible, up to the one that has failed. */
  final List<Step> steps = new ArrayList<>();

  /** The steps and their outcomes, each with its time. */
  final List<String> trace = new ArrayList<>();

  /** The rare cases that it has met. */
  final Set<String> reached = new TreeSet<>();

  final Excuses excuses = new Excuses();

  /** Null if the product has agreed with the model. */
  Throwable failure;

  private Run(Setup setup) {
    this.setup = setup;
  }

  /** Draws its steps from the setup's seed. */
  static Run drawn(Setup setup) {
    return new Run(setup).play(world -> setup.draws().forEach(new Director(setup, world)::play));
  }

  static Run of(Script script) {
    return new Run(script.setup()).play(world -> script.steps().forEach(world::take));
  }

  private Run play(Consumer<World> story) {
    try (World world = new World(this)) {
      story.accept(world);
      world.finish();
    } catch (SQLException | RuntimeException | AssertionError e) {
      failure = e;
    }
    return this;
  }

  /** What is broken, without the details; empty if nothing is. */
  String rule() {
    return failure == null ? "" : Seeds.ruleOf(failure);
  }

  /** Leaves steps out as long as the same rule breaks, and tries at most so many runs. */
  Run shrunk(int runs) {
    Run best = this;
    int left = runs;
    for (int size = Math.max(1, steps.size() / 4); size > 0; size /= 2) {
      for (int end = best.steps.size(); end > 0 && left > 0; left--) {
        List<Step> fewer = new ArrayList<>(best.steps);
        fewer.subList(Math.max(0, end - size), end).clear();
        Run next = of(new Script(setup, fewer));
        best = next.rule().equals(rule()) ? next : best;
        end = Math.min(end - size, best.steps.size());
      }
    }
    return best;
  }

  String report() {
    return "%s\n%s\n%s\nTo keep it, add this to src/test/resources/product/cases.txt:\n\n# %s\n%s"
        .formatted(
            Script.head(setup),
            String.join("\n", trace),
            failure,
            rule(),
            new Script(setup, steps));
  }
}
