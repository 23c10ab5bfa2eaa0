package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import io.parley.cli.remote.Fields;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ViewQueriesTest extends ViewFixture {
  private static final String TOTALS = VIEW + "/totals";
  private static final String ENTRIES = VIEW + "/entries";
  private static final HttpHandler BEHIND = problem(503, "behind", "It cannot follow the log");
  private static final String ALL = "{'fields':{},'values':{'calls':'2','tokens':null}}";

  private static String total(String start, String key, String tokens) {
    return "{'start':'%s','key':%s,'fields':{'model':'x'},'values':{'calls':'2','tokens':'%s'}}"
        .formatted(start, key, tokens);
  }

  private static HttpHandler filling(double progress) {
    return json(200, view(",'state':'filling','progress':" + progress));
  }

  @Test
  void totalsOfAllPagesAreOneTableWithExactNumbers() {
    cluster.next(
        TOTALS,
        page("a"),
        page("b", total("2027-01-01T00:00:00+01:00", "'acme'", "12345678901234567890.50")),
        page("c"),
        page("", total("2027-04-01T00:00:00+02:00", "null", "1")));
    Run run = parley("totals usage --window month --by key,model").expect(0);
    assertEquals(
        """
        MONTH    KEY   MODEL  CALLS                   TOKENS
        2027-01  acme  x          2  12345678901234567890.50
        2027-04  -     x          2                        1
        """,
        run.out());
    assertEquals("", run.err());
    assertEquals("window=month&by=key,model&limit=10000&after=c", queries.get(3));
  }

  @Test
  void aWindowIsNamedAsFarAsItsUnitNeeds() {
    String start = "2027-01-01T00:00:00+01:00";
    Map.of("year", "2027", "day", "2027-01-01", "hour", start)
        .forEach(
            (unit, label) -> {
              cluster.next(TOTALS, page("", total(start, "null", "1")));
              parley("totals usage --values tokens --window", unit)
                  .expect(0, "\n" + label + "       1\n");
            });
    cluster.next(TOTALS, page("", ALL), page(""));
    assertEquals("CALLS  TOKENS\n    2       -\n", parley("totals usage").expect(0).out());
    assertEquals("CALLS  TOKENS\n", parley("totals usage").expect(0).out());
  }

  @Test
  void aLabelDoesNotPassForAnotherWindow() {
    assertLabel("{}", "week", "2024-12-30T00:00:00+01:00", "WEEK", "2025-W01");
    assertLabel("{}", "quarter", "2027-10-01T00:00:00+02:00", "QUARTER", "2027-Q4");
    assertLabel("{'day':15}", "week", "2027-01-04T00:00:00Z", "WEEK", "2027-W01");
    assertLabel("{'day':15}", "year", "2027-01-15T00:00:00Z", "YEAR FROM", "2027-01-15");
    assertLabel("{'day':'sunday'}", "week", "2027-01-03T00:00:00Z", "WEEK FROM", "2027-01-03");
    assertLabel("{'day':'sunday'}", "month", "2027-01-01T00:00:00Z", "MONTH", "2027-01");
    assertLabel("{'time':'04:00'}", "day", "2027-01-01T04:00:00Z", "DAY FROM", "2027-01-01T04:00");
    assertLabel("{'time':'04:00'}", "hour", "2027-01-01T05:00:00Z", "HOUR", "2027-01-01T05:00:00Z");
  }

  private void assertLabel(String periodStart, String unit, String start, String... column) {
    viewIs(",'definition':{'periodStart':%s,'values':{}}".formatted(periodStart));
    cluster.next(TOTALS, page("", total(start, "null", "1")));
    assertEquals(
        List.of(column), parley("totals usage --window", unit).expect(0).out().lines().toList());
  }

  @Test
  void onlyTablesShowUnitsAndRound() {
    viewIs(
        """
        ,'definition':{'values':{'cost':{'sum':'/c','unit':'>\\u001b€','decimals':2},\
        'users':{'unique':'/u','unit':'people','decimals':1},'last':{'latest':'/l','decimals':0}}}""");
    String values = "'values':{'cost':'-0.125','users':'7','last':'n/a'}";
    cluster.next(TOTALS, page("", "{" + values + "}"), page("", "{" + values + "}"));
    assertEquals(
        """
        COST (><U+001B>€)  USERS (people)  LAST
                    -0.13             7.0   n/a
        """,
        parley("totals usage").expect(0).out());
    parley("totals usage --json").expect(0, "\"-0.125\"");
    cluster.next(ENTRIES, page("", entry(1, "," + values)));
    parley("search usage").expect(0, "USERS  LAST", "-0.13      7   n/a");
  }

  @Test
  void aValueMayBeginLikeAShortOption() {
    cluster.next(TOTALS, page(""), page(""));
    parley("totals usage --sort -net,key -q -old --filter", "-quantity > 0").expect(0);
    parley("totals usage --sort=-n -n 3").expect(0);
    assertEquals(
        List.of("sort=-net,key&filter=-quantity > 0&q=-old&limit=10000", "sort=-n&limit=3"),
        queries);
  }

  @Test
  void aViewWithTheFirstRulesSaysSo() {
    viewIs(",'rules':1");
    parley("views show usage").expect(0, "rules       1");
  }

  @Test
  void theCaretOfALongFormulaStaysOnItsLine() {
    cluster.next(TOTALS, problem(400, "invalid-request", "filter: at position 101: wrong"));
    parley("totals usage --filter", "a".repeat(100) + "#" + "b".repeat(100))
        .expect(
            2,
            "\n  ..." + "a".repeat(36) + "#" + "b".repeat(35) + "...\n" + " ".repeat(41) + "^\n");
  }

  @Test
  void theSelectionReachesTheNodeAsItWasTyped() {
    cluster.next(ENTRIES, page(""));
    parley(
            "search usage --stream a.* --stream b --from 2027-01-01 --to 2027-02-01T00:00+01:00",
            "--key=ä #1",
            "--field=model=a=b, c&d",
            "--missing=x,y")
        .expect(0);
    assertEquals(
        List.of(
            "stream=a.*&stream=b&from=2027-01-01&to=2027-02-01T00:00+01:00&key=ä #1"
                + "&field.model=a=b, c&d&missing=x,y&limit=1000"),
        queries);
  }

  @Test
  void anAgeIsTheSameTimeOnEveryPage() {
    cluster.next(ENTRIES, page("a"), page(""));
    Instant earliest = Instant.now().minus(Duration.ofDays(7));
    parley("search usage --from 1w").expect(0);
    Instant from = Instant.parse(queries.get(0).replaceAll("from=|&.*", ""));
    assertFalse(from.isBefore(earliest) || from.isAfter(Instant.now().minus(Duration.ofDays(7))));
    assertEquals(queries.get(0) + "&after=a", queries.get(1));
  }

  @Test
  void wrongOrEmptyOptionsAskNothing() {
    cluster.next(TOTALS, page("", ALL));
    Map.ofEntries(
            Map.entry("--key=", "--key: got an empty value"),
            Map.entry("--stream=", "--stream: got an empty value"),
            Map.entry("--window=", "--window: got an empty value"),
            Map.entry("--by=", "--by: got an empty value"),
            Map.entry("--site=", "--site: got an empty value"),
            Map.entry("--from=", "--from: got \"\""),
            Map.entry("--field model=", "--missing model"),
            Map.entry("--field model", "NAME=VALUE"),
            Map.entry("--from yesterday", "or 7d"),
            Map.entry("--from=-P7D", "or 7d"),
            Map.entry("--to 6M", "mo for months"),
            Map.entry("-n 0", "1 or more"),
            Map.entry("--csv --json", "takes no"),
            Map.entry("--filter=", "--filter: got an empty value"),
            Map.entry("--text=", "--text: got an empty value"),
            Map.entry("--sort=", "--sort: got an empty value"),
            Map.entry("--sort", "--sort needs a value"),
            Map.entry("--sort --json", "--sort needs a value"),
            Map.entry("--filter a --filter b", "only once"),
            Map.entry("--separator tab", "need --csv"),
            Map.entry("-o out.csv", "need --csv"))
        .forEach((options, message) -> parley("totals usage " + options).expect(2, message));
    parley("search usage --csv --partial").expect(2, "only for totals");
    assertEquals(List.of(), queries);
  }

  @Test
  void aSearchShowsWhatTheViewRead() {
    cluster.next(
        ENTRIES,
        page(
            "",
            entry(
                5,
                ",'eventTime':'2027-01-31T09:30:00.25+01:00','viewKey':'acme',"
                    + "'fields':{'model':['x','y']},'values':{'tokens':'1.0'},'text':'%s'"
                        .formatted("😀".repeat(101)))));
    assertEquals(
        """
        TIME                       ENTRY                  STREAM    KEY   MODEL  TOKENS  PAYLOAD
        2027-01-31T09:30:00+01:00  n1~0123456789abcdef/5  usage.eu  acme  x, y      1.0  %s...
        """
            .formatted("😀".repeat(100)),
        parley("search usage").expect(0).out());
  }

  @Test
  void aSearchNamesTheSiteOfAnEntryOnAnyPage() {
    cluster.next(
        ENTRIES, page("a", entry(9, ",'json':1")), page("", entry(8, ",'json':2,'site':'berlin'")));
    parley("search usage").expect(0, "  1\n", "  (from berlin) 2\n");
  }

  @Test
  void jsonHasOneItemOnEachLineUpToTheLimit() {
    cluster.next(ENTRIES, page("a", entry(9, ""), entry(8, "")), page("b", entry(7, "")));
    assertEquals(
        List.of(9L, 8L, 7L),
        parley("search usage --json -n 3")
            .expect(0)
            .out()
            .lines()
            .map(line -> Fields.parse(line).orElseThrow().number("sequence"))
            .toList());
    assertEquals(List.of("limit=3", "limit=1&after=a"), queries);
  }

  @Test
  void usersTextCannotControlTheTerminal() {
    String text = "'a\\u001b[2J\\u009b\\u202e\\nb'";
    String found =
        entry(1, ",'viewKey':%s,'fields':{'model':[%s]},'text':%s,'reason':%s".replace("%s", text));
    for (String command :
        List.of("search usage", "totals usage --by key", "views rejected usage")) {
      for (String format : List.of("", " --json")) {
        cluster.next(ENTRIES, page("", found));
        cluster.next(VIEW + "/rejected", page("", found));
        cluster.next(TOTALS, page("", total("", text, "1")));
        String out = typed("", command + format).expect(0, "[2J").out();
        assertTrue(out.matches(format.isEmpty() ? "([ -~]+\n){2}" : "[ -~]+\n"), out);
      }
    }
  }

  @Test
  void aFillingViewIsAwaitedAndItsRejectedEntriesAreNotedAtTheEnd() {
    cluster.next(
        VIEW,
        filling(0),
        filling(0.29),
        filling(0.29),
        filling(0.8),
        json(200, view(",'rejected':1200,'conflicts':1")));
    cluster.next(TOTALS, BEHIND, BEHIND, BEHIND, page("", ALL));
    Run run = parley("totals usage --retry 0s").expect(0);
    assertEquals("CALLS  TOKENS\n    2       -\n", run.out());
    assertEquals(
        """
        waiting: the view usage has read 29% of the log
        waiting: the view usage has read 80% of the log
        note: the view has 1,200 rejected entries and 1 conflict, which no total or search \
        includes; see parley views rejected usage
        """,
        run.err());
  }

  @Test
  void theWaitEndsAtItsLimitOrWithAFailingView() {
    viewIs(",'state':'filling','progress':0.5");
    cluster.next(TOTALS, BEHIND, BEHIND);
    assertEquals("", parley("totals usage --wait 0s").expect(7, "50%", "--wait").out());
    viewIs(",'state':'failing'");
    parley("totals usage --retry 0s").expect(3, "It cannot follow the log");
  }

  @Test
  void aPartialResultSaysSo() {
    cluster.next(
        TOTALS, recorded(json(200, "{'items':[],'next':'a','partial':true}")), page("", ALL));
    assertTrue(parley("totals usage --partial").expect(0).err().contains("result is partial"));
    assertEquals("partial=true&limit=10000", queries.get(0));
  }

  @Test
  void pagesOfTwoDefinitionsAreAnError() {
    cluster.next(VIEW, json(200, view("")), json(200, view(",'defined':'2027-01-02T00:00:00Z'")));
    cluster.next(TOTALS, page("a", ALL), page("", ALL));
    parley("totals usage").expect(6, "replaced");
  }

  @Test
  void aServersRefusalOfALongUrlIsExplained() {
    cluster.next(ENTRIES, json(400, ""));
    parley("search usage --sort -net --filter", "я".repeat(3400)).expect(2, "16 KiB");
  }
}
