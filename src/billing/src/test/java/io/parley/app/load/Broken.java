package io.parley.app.load;

import io.parley.Seeds;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The loader has broken a rule of the simulation. */
@NullMarked
final class Broken extends AssertionError implements Seeds.BrokenRule {
  private final String rule;

  private Broken(String rule, String found) {
    super("Broken rule: " + rule + ". Found: " + found);
    this.rule = rule;
  }

  @Override
  public String rule() {
    return rule;
  }

  static void unless(boolean holds, String rule, Object... found) {
    if (!holds) {
      throw new Broken(
          rule, Arrays.stream(found).map(String::valueOf).collect(Collectors.joining(" ")));
    }
  }
}
