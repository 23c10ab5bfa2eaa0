package io.parley.it.guide;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Pastes a page's commands into one shell, and compares their output with the page. */
@NullMarked
public final class Tutorial {
  private Tutorial() {}

  /** Follows the page in a checkout whose local cluster is running. */
  static void followInCheckout(Path page, Path checkout) throws IOException {
    follow(page, Step.of(page, "distribution"), checkout, Map.of());
  }

  /**
   * Follows the page in an unpacked distribution whose node is running.
   *
   * @param environment variables to set in the shell
   */
  public static void followInDistribution(Path page, Path folder, Map<String, String> environment)
      throws IOException {
    follow(page, Step.of(page, "checkout"), folder, environment);
  }

  private static void follow(
      Path page, List<Step> steps, Path folder, Map<String, String> environment)
      throws IOException {
    assertFalse(steps.isEmpty(), page + " has no commands");
    try (Terminal terminal = new Terminal(folder, environment)) {
      for (Step step : steps) {
        if (step.repeats()) {
          eventually(page.toString(), () -> check(page, step, terminal));
        } else {
          check(page, step, terminal);
        }
      }
    }
  }

  private static void check(Path page, Step step, Terminal terminal) throws IOException {
    Terminal.Result result = terminal.run(step.commands());
    String report =
        "%s:%n%sprints%n%sand the page shows%n%s"
            .formatted(page, step.commands(), result.output(), step.output());
    assertEquals(step.fails() ? 1 : 0, result.failures(), report);
    assertTrue(step.shows(result.output()), report);
  }
}
