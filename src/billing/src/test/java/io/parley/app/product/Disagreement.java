package io.parley.app.product;

import io.parley.Seeds;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The product has broken a rule of the model. */
final class Disagreement extends AssertionError implements Seeds.BrokenRule {
  private static final List<String> IGNORED =
      List.of(System.getProperty("parley.sim.ignore", "").replace('-', ' ').split(",", -1));

  private final String rule;

  Disagreement(String rule, String detail) {
    super("Broken rule: " + rule + ". Found: " + detail);
    this.rule = rule;
  }

  @Override
  public String rule() {
    return rule;
  }

  /** Throws one if the rule does not hold. The details are only then turned into text. */
  static void unless(boolean holds, String rule, Object... details) {
    if (!holds && !IGNORED.contains(rule)) {
      throw new Disagreement(
          rule, Arrays.stream(details).map(String::valueOf).collect(Collectors.joining(" ")));
    }
  }
}
