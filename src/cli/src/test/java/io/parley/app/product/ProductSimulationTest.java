package io.parley.app.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.parley.Seeds;
import io.parley.Trials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Shops, headquarters, a view, its statements and its table run together. Totals, statements,
 * {@code recompute} and the table must equal a {@link Model}, or the product must report the
 * difference.
 *
 * <p>It reads these properties besides those of {@link Seeds}:
 *
 * <ul>
 *   <li>{@code parley.sim.without=zone,hard-limit} switches off {@linkplain Draw.Kind kinds of
 *       draw}, and {@code parley.sim.with} switches them on.
 *   <li>{@code parley.sim.ignore=periods-join} looks past the failures of some rules.
 *   <li>{@code parley.sim.shrink=80} is the number of runs that a replay may spend on a shorter
 *       trace.
 *   <li>{@code parley.sim.cases=.*manifest.*} selects the kept cases by their names.
 * </ul>
 */
class ProductSimulationTest {
  private static final Path CASES = Path.of("src/test/resources/product/cases.txt");

  private final Set<String> reached = new ConcurrentSkipListSet<>();
  private final Map<String, Integer> excused = new ConcurrentSkipListMap<>();

  @Test
  void totalsStatementsAndTheTableAgreeWithTheModelOrReportTheDifference(TestInfo test) {
    Set<Draw.Kind> with = kinds("parley.sim.with");
    Set<Draw.Kind> without = kinds("parley.sim.without");
    Seeds seeds = Seeds.of(test, Trials.of(100));
    // Shrinking takes as long as dozens of seeds, so it would hold up a run that goes on.
    int shrinks = Integer.getInteger("parley.sim.shrink", seeds.isReplay() ? 80 : 0);
    try {
      seeds.runInParallel(seed -> simulate(Setup.of(seed, with, without), shrinks));
    } finally {
      excused.forEach((reason, events) -> System.out.printf("Excused %6d  %s%n", events, reason));
    }
    if (seeds.areFixed() && with.isEmpty() && without.isEmpty()) {
      assertEquals(
          Set.of(
              "archived and cut",
              "credit",
              "expired",
              "lost seconds",
              "new price",
              "partial",
              "refund",
              "refused closing",
              "rival corrections",
              "rival prices",
              "stored twice",
              "supplement"),
          reached);
    }
  }

  /** An empty line ends a case, and its first line is its name. */
  static Stream<Named<String>> cases() throws IOException {
    return Stream.of(Files.readString(CASES).strip().split("\n\n", -1))
        .skip(1)
        .map(text -> text.split("\n", 2))
        .map(parts -> Named.of(parts[0].replaceFirst("^# ", ""), parts[1]))
        .filter(one -> one.getName().matches(System.getProperty("parley.sim.cases", ".*")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("cases")
  void theyAlsoAgreeInRareCases(String text) {
    Run run = Run.of(Script.parse(text));
    assertNull(run.failure, run::report);
    assertEquals(text, new Script(run.setup, run.steps).toString(), "every step must be possible");
  }

  private static Set<Draw.Kind> kinds(String property) {
    return Stream.of(System.getProperty(property, "").split(",", -1))
        .filter(name -> !name.isBlank())
        .map(Draw.Kind::named)
        .collect(Collectors.toSet());
  }

  private void simulate(Setup setup, int shrinks) {
    Run run = Run.drawn(setup);
    reached.addAll(run.reached);
    run.excuses.addTo(excused);
    if (run.failure != null) {
      Run shortest = run.shrunk(shrinks);
      throw new AssertionError(shortest.report(), shortest.failure);
    }
  }
}
