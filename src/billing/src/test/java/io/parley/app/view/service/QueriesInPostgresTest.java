package io.parley.app.view.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.Trials;
import io.parley.app.view.formula.RandomFormulas;
import io.parley.app.view.formula.RandomRows;
import io.parley.app.view.query.Total;
import io.parley.local.LocalNetwork;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Random queries of a view's index give the same rows as PostgreSQL's GROUP BY. */
@NullMarked
@ExtendWith(SharedPostgres.class)
class QueriesInPostgresTest {
  private static final int ROWS = 300;
  private static final int QUERIES = 40;
  private static final List<String> ZONES = List.of("UTC", "Europe/Berlin", "Asia/Kolkata");
  private static final List<String> WINDOWS =
      List.of("", "", "minute", "hour", "day", "week", "month", "quarter", "year");

  private static final String VIEW =
      """
      {'streams':'s','time':'/at','zone':'%s','key':'/code',%s
       'computed':{'net':'n1 * n2'},
       'fields':{'n1':'/n1','n2':'/n2','whole':'/whole','code':'/code','name':'/name',
                 'flag':'/flag','day':'/day','tags':'/tags'},
       'values':{'events':{'count':true},'amount':{'sum':'/n3','optional':true},
                 'mean':{'avg':'net','optional':true},'low':{'min':'/n1','optional':true},
                 'names':{'unique':'/name','optional':true}}}""";

  /** The view's values. A field holds only the elements of an array that are not absent. */
  private static final String SQL =
      """
      select * from (
        select %s as start, %s
          count(*) as events,
          sum(n3) as amount,
          with_places(round(avg(precise(n1 * n2)), scale(sum(n1 * n2)) + 6), scale(sum(n1 * n2))) as mean,
          (array_agg(n1 order by n1, scale(n1)))[1] as low,
          count(distinct name) as names
        from (select id, at, n1, n2, n3, whole, code, name, flag, day,
                     nullif(array_remove(tags, null), '{}') as tags from typed) as fields
          %s
        where %s
        group by %s
      ) as totals order by %s""";

  private static final List<String> VALUES = List.of("events", "amount", "mean", "low", "names");
  private static final Map<String, String> GROUPS =
      Map.of("key", "code", "name", "name", "tags", "tag");

  /**
   * When a view's windows begin.
   *
   * @param hours after midnight, for windows of a day or longer
   * @param weekDays after Monday
   * @param monthDays after the first of the month
   */
  private record Start(String json, int hours, int weekDays, int monthDays) {
    static final List<Start> ALL =
        List.of(
            new Start("", 0, 0, 0),
            new Start("'periodStart':{'time':'04:00','day':15},", 4, 0, 14),
            new Start("'periodStart':{'time':'18:00','day':'sunday'},", 18, 6, 0));

    String sql(String window, String zone) {
      if (window.equals("minute") || window.equals("hour")) {
        return "date_trunc('%s', at, '%s')".formatted(window, zone);
      }
      int days = window.equals("day") ? 0 : window.equals("week") ? weekDays : monthDays;
      String shift = "interval '%s days %s hours'".formatted(days, hours);
      return "(date_trunc('%s', at at time zone '%s' - %s) + %s) at time zone '%s'"
          .formatted(window, zone, shift, shift, zone);
    }
  }

  /** In {@code sort}, a name begins with a minus for the descending order. */
  private record Query(
      RandomFormulas.Pair filter, String window, List<String> by, List<String> sort, int limit) {
    static Query random(Random random, RandomFormulas formulas) {
      String window = WINDOWS.get(random.nextInt(WINDOWS.size()));
      List<String> by = some(random, List.of("key", "name", "tags"));
      List<String> sortable = new ArrayList<>(VALUES);
      sortable.addAll(by);
      if (!window.isEmpty()) {
        sortable.add("start");
      }
      List<String> sort =
          some(random, sortable).stream()
              .map(one -> (random.nextBoolean() ? "-" : "") + one)
              .toList();
      return new Query(formulas.filter(), window, by, sort, random.nextBoolean() ? 10 : 1000);
    }

    private static List<String> some(Random random, List<String> all) {
      List<String> shuffled = new ArrayList<>(all);
      Collections.shuffle(shuffled, random);
      return shuffled.subList(0, random.nextInt(3));
    }

    List<String> columns() {
      return Stream.of(List.of("start"), by, VALUES).flatMap(List::stream).toList();
    }

    String parameters() {
      return "filter=%s&window=%s&by=%s&sort=%s"
          .formatted(filter.formula(), window, String.join(",", by), String.join(",", sort));
    }

    String sql(Start start, String zone) {
      return SQL.formatted(
          window.isEmpty() ? "null" : "extract(epoch from " + start.sql(window, zone) + ")::bigint",
          by.stream()
              .map(name -> GROUPS.get(name) + " as " + name + ",")
              .collect(Collectors.joining()),
          by.contains("tags")
              ? "left join lateral (select distinct unnest(tags) as tag) as each on true"
              : "",
          filter.sql(),
          IntStream.rangeClosed(1, 1 + by.size())
              .mapToObj(Integer::toString)
              .collect(Collectors.joining(",")),
          sort.stream().map(Query::orderBy).collect(Collectors.joining()) + "1");
    }

    /** A group's numbers sort by value and before its texts, which sort as in UTF-16. */
    private static String orderBy(String sort) {
      String name = sort.replace("-", "");
      String terms =
          GROUPS.containsKey(name)
              ? "# !~ '^[0-9.]+$' @, substring(# from '^[0-9.]+$')::numeric @,"
                  + " case when # !~ '^[0-9.]+$' then translate(#, '😀', chr(55295)) end @,"
              : "# @,";
      return terms
          .replace("#", name)
          .replace("@", sort.equals(name) ? "nulls last" : "desc nulls last");
    }

    /** Rows that are equal in these columns may come in any order. */
    List<String> sortedPart(List<String> row) {
      return sort.stream()
          .map(
              one ->
                  row.get(columns().indexOf(one.replace("-", "")))
                      .replaceFirst("^'([0-9.]+)'$", "$1"))
          .map(
              text ->
                  text.matches("-?[0-9.]+")
                      ? new BigDecimal(text).stripTrailingZeros().toString()
                      : text)
          .toList();
    }
  }

  @Test
  void randomQueriesGiveTheSameRows() throws IOException, SQLException {
    try (Connection connection = RandomRows.connect(SharedPostgres.server())) {
      for (int seed = 0; seed < Trials.of(45); seed++) {
        Random random = new Random(seed);
        List<String> payloads = RandomRows.payloads(random, ROWS);
        RandomRows.load(connection, payloads);
        Start start = Start.ALL.get(seed % Start.ALL.size());
        String zone = ZONES.get(random.nextInt(ZONES.size()));
        ViewNode node = indexed(VIEW.formatted(zone, start.json()), payloads);
        RandomFormulas formulas = new RandomFormulas(random, "query");
        for (int i = 0; i < QUERIES; i++) {
          Query query = Query.random(random, formulas);
          String what = "seed %s, %s %s %s".formatted(seed, zone, start.json(), query);
          List<List<String>> want = inPostgres(connection, query.sql(start, zone), what);
          List<List<String>> got = inTheView(node, query);
          assertEquals(asSortedLines(want), asSortedLines(got), what);
          assertEquals(
              want.stream().map(query::sortedPart).toList(),
              got.stream().map(query::sortedPart).toList(),
              what);
        }
      }
    }
  }

  /** Indexes in several steps, so that the index has several segments. */
  static ViewNode indexed(String definition, List<String> payloads) {
    ViewNode node = ViewNode.inMemory("a", new LocalNetwork(1_800_000_000_000_000L, 1));
    node.define("v", definition);
    for (int i = 0; i < payloads.size(); i++) {
      NewEntry entry =
          new NewEntry(
              "s", "application/json", payloads.get(i).getBytes(UTF_8), EntryAttributes.NONE);
      node.write(batch -> batch.append(entry), 0).join();
      if (i % 100 == 0) {
        node.finishViews();
      }
    }
    return node;
  }

  static List<String> asSortedLines(List<List<String>> rows) {
    return rows.stream().map(List::toString).sorted().toList();
  }

  private static List<List<String>> inTheView(ViewNode node, Query query) {
    List<List<String>> rows = new ArrayList<>();
    for (Total total : node.totals("v", query.parameters(), query.limit())) {
      List<String> row = new ArrayList<>();
      row.add(query.window().isEmpty() ? "null" : Long.toString(total.start() / 1_000_000));
      total.group().forEach(text -> row.add(text == null ? "null" : "'" + text + "'"));
      total.values().forEach(text -> row.add(String.valueOf(text)));
      rows.add(row);
    }
    return rows;
  }

  static List<List<String>> inPostgres(Connection connection, String sql, String what) {
    List<List<String>> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      while (result.next()) {
        List<String> row = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          Object value = result.getObject(i);
          row.add(
              value instanceof BigDecimal number
                  ? number.toPlainString()
                  : value instanceof String ? "'" + value + "'" : String.valueOf(value));
        }
        rows.add(row);
      }
    } catch (SQLException e) {
      throw new AssertionError(what + ": " + sql, e);
    }
    return rows;
  }
}
