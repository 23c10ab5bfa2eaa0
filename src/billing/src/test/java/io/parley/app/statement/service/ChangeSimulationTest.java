package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.Seeds;
import io.parley.Trials;
import io.parley.app.view.Correction;
import io.parley.app.view.Versions;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.service.View;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.IdWindow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** I24: a view that has read its changed periods again equals one that is built from nothing. */
class ChangeSimulationTest extends SalesFixture {
  private final List<Entry> sales = new ArrayList<>();
  private Random random;
  private boolean dated;
  private int additions;

  /** The day of March on which the first open period begins. */
  private int open = 1;

  @Test
  void afterChangesCorrectionsAndClosingsANewNodeHasTheSameRows(TestInfo test) {
    Seeds.of(test, Trials.of(50)).run(seed -> new ChangeSimulationTest().simulate(seed));
  }

  private void simulate(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    dated = random.nextBoolean();
    define(definition());
    for (int step = 20 + random.nextInt(100); step > 0; step--) {
      step();
    }
    a.advance();
    change();
    pass(Duration.ZERO);
    StatementNode b = join("b");
    pass(Duration.ZERO);
    List<Object> expected = contents(b);
    List<Object> actual = contents(a);
    for (int i = 0; i < expected.size(); i++) {
      assertEquals(expected.get(i), actual.get(i));
    }
  }

  private void step() {
    switch (random.nextInt(30)) {
      case 0, 1, 2 -> change();
      case 3, 4, 5, 6 -> a.node.views.advance();
      case 7 -> a.restart();
      case 8 -> {
        close(day(open++));
        pass(Duration.ofDays(1));
      }
      case 9, 10, 11, 12 ->
          anySale()
              .ifPresent(
                  sale ->
                      a.node.correct(
                          Correction.of(sale, IdWindow.UNLIMITED),
                          sale,
                          "k",
                          random.nextBoolean() ? null : payload()));
      case 13 ->
          anySale()
              .ifPresent(
                  sale -> {
                    sales.remove(sale);
                    erase(sale);
                  });
      case 14 -> pass(Duration.ofMinutes(5));
      default ->
          sales.add(
              a.node.append("use.a", "k", pick("a", "b", "c", "d", "e", "f", null), payload()));
    }
  }

  private Optional<Entry> anySale() {
    return sales.stream().skip(random.nextInt(sales.size() + 1)).findFirst();
  }

  private String payload() {
    return "{'t':'%s','n':%d,%s}"
        .formatted(
            random.nextInt(10) == 0 ? "never" : day(Math.max(1, open - 1 + random.nextInt(3))),
            random.nextInt(3),
            pick("'kind':'x'", "'kind':'y'", "'other':'x'"));
  }

  private String definition() {
    additions += random.nextInt(6) == 0 ? 1 : 0;
    return "{'streams':'use.*','period':'day','rules':%s,%s%s%s%s'computed':{'cost':'%s'},'values':{'cost':{'sum':'cost'}%s}}"
        .formatted(
            pick("2", "3", "3"),
            dated ? "'time':'/t'," : "",
            pick(
                "",
                "",
                "'where':{'/kind':'x'},",
                "'filter':'cost > 1',",
                "'where':{'cost':[1,2]},"),
            pick("", "'key':'/kind',", "'text':'/kind',", "'text':'/other',"),
            additions > 0 ? "'fields':{'kind':'/kind'}," : "",
            pick("n", "n * 2", "round(2 / n, 0)", "1"),
            additions > 1 ? ",'kinds':{'unique':'/kind','optional':true}" : "");
  }

  private void change() {
    ViewDefinition next = ViewDefinition.parse(definition().replace('\'', '"'));
    a.node.write(
        a.node.views.defining(
            VIEW,
            Versions.changed(
                a.node.views.get(VIEW).definition(), next, day(open + random.nextInt(2)))));
  }

  private static String day(int number) {
    return "2027-03-%02d".formatted(number);
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private List<Object> contents(StatementNode at) {
    View view = at.node.views.get(VIEW);
    List<Object> all = new ArrayList<>();
    ViewReader rows = at.statements.read(view, false, reader -> reader).value();
    for (Entry entry : a.node.local.entries()) {
      all.add(
          rows.rowsAt(List.of(EntryRef.of(entry))).stream()
              .map(
                  row ->
                      List.of(
                          row.ref(),
                          row.status(),
                          row.reading(),
                          row.copied(),
                          row.hasEvent() ? row.voidedBy() : "no event to void"))
              .toList());
    }
    all.add(view.status(stream -> true).counts());
    all.add(totals(at, "window=day&by=key" + (additions > 0 ? ",kind" : "")));
    if (view.definition().isSearchable()) {
      all.add(totals(at, "window=day&q=x"));
    }
    IntStream.rangeClosed(1, open + 1).forEach(day -> all.add(at.status(day(day)).account()));
    return all;
  }
}
