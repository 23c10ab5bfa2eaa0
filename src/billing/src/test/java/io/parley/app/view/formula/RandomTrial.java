package io.parley.app.view.formula;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The formulas and rows of one seed. */
@NullMarked
public record RandomTrial(List<RandomFormulas.Pair> formulas, List<String> payloads) {
  /** How many seeds the full tier tries. */
  public static final int SEEDS = 100;

  private static final int FORMULAS = 50;
  private static final int ROWS = 20;

  /** Makes the formulas from these sections of the grammar; see {@link RandomFormulas}. */
  public static RandomTrial of(int seed, String... sections) throws IOException {
    Random random = new Random(seed);
    List<String> payloads = RandomRows.payloads(random, ROWS);
    RandomFormulas formulas = new RandomFormulas(random, sections);
    return new RandomTrial(Stream.generate(formulas::value).limit(FORMULAS).toList(), payloads);
  }

  public FormulaCase caseOf(RandomFormulas.Pair pair) {
    // Only the canonical rules have time zones and fractions of seconds.
    int rules = pair.formula().matches("(?is).*(epoch|second|zone).*") ? 3 : 2;
    return new FormulaCase(pair.formula(), RandomFormulas.COMPUTED, payloads, rules);
  }
}
