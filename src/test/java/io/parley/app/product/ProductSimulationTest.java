package io.parley.app.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.parley.Seeds;
import io.parley.Trials;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Shops, headquarters, a view, its statements and its table run together. Totals, statements,
 * {@code recompute} and the table must equal a {@link Model}, or the product must report the
 * difference.
 *
 * <p>It reads these properties besides those of {@link Seeds}:
 *
 * <ul>
 *   <li>{@code parley.sim.without=zone,hard-limit} switches off {@linkplain Step.Kind kinds of
 *       step}, and {@code parley.sim.with} switches them on.
 *   <li>{@code parley.sim.ignore=periods-join} looks past the failures of some rules.
 *   <li>{@code parley.sim.shrink=80} is the number of runs that may be spent on a shorter trace.
 * </ul>
 */
class ProductSimulationTest {
  private final Set<String> reached = new ConcurrentSkipListSet<>();
  private final Map<String, Integer> excused = new ConcurrentSkipListMap<>();

  @Test
  void totalsStatementsAndTheTableAgreeWithTheModelOrReportTheDifference(TestInfo test) {
    Set<Step.Kind> with = kinds("parley.sim.with");
    Set<Step.Kind> without = kinds("parley.sim.without");
    Seeds seeds = Seeds.of(test, Trials.of(100));
    seeds.runInParallel(seed -> simulate(Setup.of(seed, with, without)));
    excused.forEach(
        (reason, events) -> System.out.printf("Excused %d times: %s%n", events, reason));
    if (seeds.areFixed() && with.isEmpty() && without.isEmpty()) {
      assertEquals(
          Set.of(
              "archived and cut",
              "credit",
              "expired",
              "new price",
              "partial",
              "rival corrections",
              "stored twice",
              "supplement"),
          reached);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/product/cases.txt", delimiter = '|')
  void theyAlsoAgreeInRareCases(String story, String text) {
    Script script = Script.parse(text);
    assertEquals(text, script.toString());
    Run run = Run.of(script.setup(), script.steps());
    assertNull(run.failure(), () -> story + ": " + run.report());
  }

  private static Set<Step.Kind> kinds(String property) {
    return Stream.of(System.getProperty(property, "").split(",", -1))
        .filter(name -> !name.isBlank())
        .map(Step.Kind::named)
        .collect(Collectors.toSet());
  }

  private void simulate(Setup setup) {
    Run run = Run.of(setup, setup.steps());
    reached.addAll(run.reached());
    run.excuses().addTo(excused);
    if (run.failure() != null) {
      Run shortest = run.shrunk(Integer.getInteger("parley.sim.shrink", 80));
      throw new AssertionError(shortest.report(), shortest.failure());
    }
  }
}
