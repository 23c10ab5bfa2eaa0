package io.parley.app.statement.service;

import static io.parley.app.statement.service.StatementNode.VIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.Trials;
import io.parley.app.statement.Chain;
import io.parley.app.statement.Line;
import io.parley.app.statement.Statement;
import io.parley.app.view.EventTime;
import io.parley.app.view.query.Total;
import io.parley.app.view.service.ViewNode;
import io.parley.local.LocalNetwork;
import io.parley.replica.RetentionLimits;
import io.parley.replica.StoreException;
import io.parley.replica.internal.stream.StatementStreams;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** I25: the final statements of a period add up to its entries, each counted once. */
class StatementSimulationTest {
  private static final List<String> DAYS = List.of("2027-01-14", "2027-01-15", "2027-01-16");
  private static final long START = EventTime.micros(Instant.parse("2027-01-15T12:00:00Z"));

  private final Set<String> reached = new TreeSet<>();

  @Test
  void i25HoldsWithSplitsCrashesCopiesRivalsAndRetention(TestInfo test) {
    Seeds seeds = Seeds.of(test, Trials.of(300));
    seeds.run(seed -> new World(seed).run());
    if (seeds.areFixed()) {
      assertEquals(
          Set.of("closed when due", "crash", "expired", "forced", "superseded", "supplement"),
          reached);
    }
  }

  private final class World {
    private final Random random;
    private final LocalNetwork network;
    private final List<StatementNode> nodes = new ArrayList<>();

    /** Without it, an entry's period depends on which of its copies is billed. */
    private final boolean hasTime;

    /** By period and key: the entries and their sum. */
    private final Map<String, List<BigDecimal>> expected = new TreeMap<>();

    private final Set<Integer> sent = new TreeSet<>();

    /** The lines of each statement that some node has shown as final. */
    private final Map<String, String> finals = new HashMap<>();

    World(long seed) {
      random = new Random(seed * 7919L);
      network = new LocalNetwork(START, seed);
      hasTime = seed % 3 > 0;
      List.of("a", "b", "c").forEach(this::join);
      network.settle();
      nodes
          .get(0)
          .node
          .define(
              VIEW,
              "{'streams':'**','period':'day',%s%s'fields':{'m':'/m'},'values':{'n':{'sum':'/n'}}}"
                  .formatted(hasTime ? "'time':'/t'," : "", seed % 2 == 0 ? "'grace':'5s'," : ""));
      network.settle();
      if (random.nextBoolean()) {
        nodes.get(0).limit("**", new RetentionLimits(0, 5, 0), RetentionLimits.NONE);
      }
    }

    private void join(String id) {
      StatementNode one = new StatementNode(id, network);
      one.node.failing =
          changes ->
              changes.entries().stream().anyMatch(e -> StatementStreams.includes(e.stream()));
      nodes.add(one);
    }

    void run() {
      for (int round = 0; round < 3; round++) {
        for (int step = 0; step < 150; step++) {
          if (round == 1 && step == 75) {
            network.advanceTo(START + TimeUnit.HOURS.toMicros(13));
          }
          step(nodes.get(random.nextInt(nodes.size())));
        }
        network.split(List.of());
        if (round == 2) {
          join("late");
        }
        finish();
        nodes.forEach(this::check);
      }
    }

    private void step(StatementNode one) {
      String id = one.node.local.id();
      switch (random.nextInt(40)) {
        case 0 -> network.split(List.of(Set.of(id)));
        case 1 -> network.split(List.of());
        case 2 -> one.restart();
        case 3 -> {
          // The messages of this round are lost.
          network.cutOff(id);
          network.round();
          network.reconnect(id);
        }
        case 4, 5, 6, 7 -> {
          var _ = one.order(DAYS.get(random.nextInt(DAYS.size())), random.nextInt(3) > 0);
        }
        case 8, 9, 10, 11, 12, 13, 14, 15, 16, 17 -> network.round();
        case 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28 -> advance(one);
        default -> append(one);
      }
    }

    /** Other things happen between the commits of a closing, and any of these may be the last. */
    private void advance(StatementNode one) {
      one.node.meanwhile =
          () -> {
            switch (random.nextInt(12)) {
              case 0 -> network.round();
              case 1 -> append(nodes.get(random.nextInt(nodes.size())));
              case 2 -> one.node.next = List.of(ViewNode.Failure.values()).get(random.nextInt(3));
              default -> {}
            }
          };
      try {
        one.advance();
      } catch (StoreException e) {
        reached.add("crash");
        one.restart();
      }
      one.node.meanwhile = () -> {};
      one.node.next = ViewNode.Failure.NONE;
      for (Statement statement : one.books().chain().sealed().all()) {
        String lines = text(one, statement);
        assertEquals(finals.computeIfAbsent(statement.id(), id -> lines), lines);
      }
    }

    private String text(StatementNode one, Statement statement) {
      return statement.heading()
          + ": "
          + one.lines(statement).stream()
              .map(line -> line.json(statement.heading().definition()).build())
              .toList();
    }

    private void append(StatementNode one) {
      int id = random.nextInt(5) == 0 ? -1 : random.nextInt(80);
      Random content = id < 0 ? random : new Random(id * 104_729L);
      String day = DAYS.get(content.nextInt(DAYS.size()));
      String key = content.nextInt(5) == 0 ? null : "k" + content.nextInt(3);
      BigDecimal amount = BigDecimal.valueOf(1 + content.nextInt(100_000), 2);
      one.node.append(
          content.nextBoolean() ? "use.a" : "use.b",
          key,
          id < 0 ? null : "id" + id,
          "{'t':'%sT10:00:00Z','n':%s,'m':'m%d'}".formatted(day, amount, content.nextInt(2)));
      if (id < 0 || sent.add(id)) {
        add(expected, day, key, BigDecimal.ONE, amount);
      }
    }

    private void add(
        Map<String, List<BigDecimal>> sums,
        String day,
        String key,
        BigDecimal count,
        BigDecimal sum) {
      sums.merge(
          (hasTime ? day : "") + "/" + key,
          List.of(count, sum),
          (a, b) -> List.of(a.get(0).add(b.get(0)), a.get(1).add(b.get(1))));
    }

    private void finish() {
      rest();
      StatementNode one = nodes.get(random.nextInt(nodes.size()));
      for (String day : DAYS) {
        one.close(day, true);
      }
      rest();
      network.clean();
    }

    private void rest() {
      network.settle();
      for (int quiet = 0; quiet < 8; quiet++) {
        network.round();
        for (StatementNode one : nodes) {
          one.advance();
          if (one.statements.isClosing()
              || !one.books().chain().all().stream().allMatch(Statement::isSealed)) {
            quiet = 0;
          }
        }
      }
    }

    private void check(StatementNode one) {
      Chain chain = one.books().chain();
      Map<String, List<BigDecimal>> billed = new TreeMap<>();
      Map<String, String> shown = new HashMap<>();
      for (Statement statement : chain.all()) {
        assertTrue(statement.isSealed());
        assertFalse(statement.summary().partial());
        assertEquals(
            chain.of(statement.period()).indexOf(statement) + 1, statement.heading().number());
        shown.put(statement.id(), text(one, statement));
        List<Line> lines = one.lines(statement);
        assertEquals(
            statement.summary().figures().entries(), lines.stream().mapToLong(Line::entries).sum());
        for (Line line : lines) {
          add(
              billed,
              statement.period().name(),
              line.key(),
              BigDecimal.valueOf(line.entries()),
              new BigDecimal(line.values().get(0)));
        }
        note("supplement", statement.heading().number() > 1);
        note("forced", !statement.summary().missing().isEmpty());
        note("closed when due", statement.summary().by() == null);
      }
      assertEquals(expected, billed);
      assertTrue(shown.entrySet().containsAll(finals.entrySet()), "a final statement stays");
      assertTrue(chain.superseded().stream().noneMatch(Statement::isSealed));
      note("superseded", !chain.superseded().isEmpty());
      note("expired", one.node.local.entries().stream().anyMatch(entry -> !entry.hasBody()));
      one.books().periods().forEach(period -> assertEquals(0, period.unbilled()));
      if (hasTime) {
        checkTotals(one);
      }
    }

    private void checkTotals(StatementNode one) {
      ClosedTotals query = one.closedTotals("window=day&by=key,m");
      Map<String, BigDecimal> sums = new TreeMap<>();
      for (Total total : one.totals(query, 1 + random.nextInt(9))) {
        String day = EventTime.instant(total.start()).toString().substring(0, 10);
        sums.merge(
            day + "/" + total.group().get(0),
            new BigDecimal(total.values().get(0)),
            BigDecimal::add);
      }
      Map<String, BigDecimal> wanted = new TreeMap<>();
      expected.forEach((name, figures) -> wanted.put(name, figures.get(1)));
      assertEquals(wanted, sums);
      assertFalse(query.isPartial());
    }

    private void note(String what, boolean happened) {
      if (happened) {
        reached.add(what);
      }
    }
  }
}
