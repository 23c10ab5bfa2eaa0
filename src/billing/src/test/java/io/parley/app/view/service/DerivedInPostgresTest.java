package io.parley.app.view.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Trials;
import io.parley.app.view.formula.RandomRows;
import io.parley.app.view.query.Total;
import io.parley.postgres.SharedPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Random formulas over totals give the same rows as subqueries over PostgreSQL's totals. */
@ExtendWith(SharedPostgres.class)
class DerivedInPostgresTest {
  private static final String VIEW =
      """
      {'streams':'s','rules':3,'time':'/at','key':'/code','fields':{'name':'/name','tags':'/tags'},
       'values':{'events':{'count':true},'amount':{'sum':'/n3','optional':true},
                 'low':{'min':'/n1','optional':true},'names':{'unique':'/name','optional':true}}}""";

  /** A row with {@code whole} has all groups of its window. */
  private static final String TOTALS =
      """
      drop table if exists totals;
      create table totals as
      select date_trunc('%s', at) as start, every.whole, grp, count(*)::numeric as events, sum(n3) as amount,
             min(n1) as low, count(distinct name)::numeric as names
      from typed, lateral (select true as whole, '' as grp union select false, coalesce(one, '') from unnest(%s) one) every
      group by 1, 2, 3;
      create index on totals (whole, grp, start)""";

  private static final Map<String, String> GROUPS =
      Map.of(
          "key",
          "array[code]",
          "name",
          "array[name]",
          "tags",
          "coalesce(nullif(array_remove(tags, null), '{}'), '{NULL}')");

  /** The SQL reads the row whose alias it is given. */
  private record Term(String formula, UnaryOperator<String> sql, boolean ofGroup, boolean ofAll) {}

  private Random random;
  private String window;
  private String from;

  @Test
  void randomFormulasGiveTheSameRows() throws IOException, SQLException {
    int compared = 0;
    try (Connection connection = RandomRows.connect(SharedPostgres.server());
        Statement statement = connection.createStatement()) {
      for (int seed = 0; seed < Trials.of(60); seed++) {
        random = new Random(seed);
        List<String> payloads = RandomRows.payloads(random, 150);
        RandomRows.load(connection, payloads);
        ViewNode node = QueriesInPostgresTest.indexed(VIEW, payloads);
        String by = List.of("key", "name", "tags").get(seed % 3);
        window = any("day", "week", "month");
        statement.execute(TOTALS.formatted(window, GROUPS.get(by)));
        for (int i = 0; i < 25; i++) {
          compared += compare(connection, node, by, seed);
        }
      }
    }
    assertTrue(compared > 100, "too few rows have passed the conditions");
  }

  private int compare(Connection connection, ViewNode node, String by, int seed) {
    from = any("2024-01-01", window.equals("month") ? "2026-03-01" : "2026-03-30");
    Term term = term(3);
    Term bound = term(2);
    boolean filters = random.nextBoolean();
    boolean sorts = random.nextBoolean();
    String query =
        "window=%s&by=%s&from=%s&values=x,names&derive=x=round(%s, 6)%s%s"
            .formatted(
                window,
                by,
                from,
                term.formula,
                filters ? "&having=x >= " + bound.formula : "",
                sorts ? "&sort=-x" : "");
    String sql =
        "select extract(epoch from start)::bigint, grp, x, names from totals t, round(%s, 6) x where not whole and start >= '%s' and %s order by %s"
            .formatted(
                term.sql.apply("t"),
                from,
                filters ? "x >= " + bound.sql.apply("t") : "true",
                sorts ? "x desc nulls last" : "start");
    String what = "seed " + seed + ", " + query;
    List<List<String>> want = QueriesInPostgresTest.inPostgres(connection, sql, what);
    List<List<String>> got =
        node.totals("v", query, random.nextBoolean() ? 7 : 1000).stream()
            .map(DerivedInPostgresTest::row)
            .toList();
    assertEquals(
        QueriesInPostgresTest.asSortedLines(want), QueriesInPostgresTest.asSortedLines(got), what);
    assertEquals(
        want.stream().map(row -> row.get(sorts ? 2 : 0)).toList(),
        got.stream().map(row -> row.get(sorts ? 2 : 0)).toList(),
        what);
    return got.size();
  }

  private static List<String> row(Total total) {
    return List.of(
        Long.toString(total.start() / 1_000_000),
        "'" + Objects.requireNonNullElse(total.group().get(0), "") + "'",
        String.valueOf(total.values().get(0)),
        total.values().get(1));
  }

  private Term term(int depth) {
    if (depth == 0 || random.nextInt(6) == 0) {
      String leaf = any("events", "amount", "low", "names", "0.0", "2.5");
      return new Term(
          leaf, row -> leaf.contains(".") ? leaf : row + "." + leaf, !leaf.contains("."), false);
    }
    Term one = term(depth - 1);
    String group =
        one.ofAll && !one.ofGroup
            ? "$.whole and $.start "
            : "$.whole = @.whole and $.grp = @.grp and $.start ";
    return switch (random.nextInt(7)) {
      case 0 -> call("total", one, "$.whole and $.start = @.start");
      case 1 -> call("previous", one, group + "= @.start - interval '1 " + window + "'");
      case 2 -> call("running", one, group + "between '" + from + "' and @.start");
      case 3 ->
          binary(
              "round(#1 / #2, 4)", "round(precise(#1) / nullif(#2, 0), 4)", one, term(depth - 1));
      case 4 -> binary("(#1 % #2)", "(#1 % nullif(#2, 0))", one, term(depth - 1));
      default -> {
        String form =
            any(
                "(#1 + #2)",
                "(#1 - #2)",
                "round(#1 * least(abs(#2), 100), 8)",
                "coalesce(#1, #2)",
                "case when #1 > 1 then #2 end");
        yield binary(form, form, one, term(depth - 1));
      }
    };
  }

  /** In the condition, {@code @} is the present row and {@code $} another. */
  private static Term call(String function, Term argument, String condition) {
    return new Term(
        function + "(" + argument.formula + ")",
        row ->
            "(select sum(%s) from totals $ where %s)"
                .formatted(argument.sql.apply(row + "t"), condition)
                .replace("$", row + "t")
                .replace("@", row),
        argument.ofGroup && !function.equals("total"),
        argument.ofAll || function.equals("total"));
  }

  private static Term binary(String formula, String sql, Term one, Term other) {
    return new Term(
        formula.replace("#1", one.formula).replace("#2", other.formula),
        row -> sql.replace("#1", one.sql.apply(row)).replace("#2", other.sql.apply(row)),
        one.ofGroup || other.ofGroup,
        one.ofAll || other.ofAll);
  }

  private String any(String... all) {
    return all[random.nextInt(all.length)];
  }
}
