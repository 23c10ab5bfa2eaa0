package io.parley.client.testing;

import static java.time.temporal.ChronoUnit.MONTHS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Codec;
import io.parley.client.ConfirmationRequiredException;
import io.parley.client.LinkOptions;
import io.parley.client.View;
import io.parley.client.ViewTotal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Doubtful definitions and queries, as a client sees them. JSON has ' for ", and ` for '. */
class ViewWarningsTest {
  private static final String USAGE =
      "'time':'/t','key':'/k','values':{'n':{'sum':'/n'},'users':{'unique':'/k'}}";

  private final InMemoryCluster cluster = InMemoryCluster.start(1);
  private final View view = cluster.client().view("v");

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static String json(String text) {
    return text.replace('\'', '"').replace('`', '\'');
  }

  private static String definition(String members) {
    return json("{'streams':'s'," + members + "}");
  }

  private List<String> define(String members) {
    return view.define(definition(members)).warningCodes();
  }

  private void add(String... payloads) {
    for (String payload : payloads) {
      cluster.client().stream("s").append(json(payload), Codec.json());
    }
  }

  private static List<String> column(Stream<ViewTotal> totals, String name) {
    return totals.map(total -> total.values().getOrDefault(name, "null")).toList();
  }

  private ViewTotal first(String formula) {
    return view.derive("x", formula).totals(MONTHS, "key").toList().get(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      quoteCharacter = '"',
      value = {
        "t at time zone `Europe/Berlin` >= `2026-01-05T12:00:00` # times-compared-as-texts #",
        "t between `2026-01-05T12:00Z` and `2026-01-06` # times-compared-as-texts #",
        "case when started < ended then 1 end # times-compared-as-texts #",
        "case when used > free then used - free end # #",
        "plan = `gold` or plan = other # #",
        "t at time zone `UTC` >= `12:00` # text-is-no-time # text-is-no-time",
        "t >= `05.01.2026` # text-is-no-time # text-is-no-time",
        "t at time zone `UTC` >= `2026-01` # #"
      })
  void aFormulaThatMayCompareTimesAsTextsGetsAWarning(String formula, String old, String now) {
    String computed = "'computed':{'x':'" + formula + "'}";
    assertEquals(Stream.ofNullable(now).toList(), define(computed));
    assertEquals(Stream.ofNullable(old).toList(), define(computed + ",'rules':3"));
  }

  @Test
  void theTotalsOfEarlierRulesWarnAndAQueryComparesTimesUnderAnyRules() {
    add("{'t':'2026-01-05T11:30:00Z'}", "{'t':'2026-01-05T11:45:00+01:00'}", "{'t':'never'}");
    define("'rules':3,'zone':'Europe/Berlin','fields':{'t':'/t'},'filter':'t > `2026-01-01`'");
    assertEquals(List.of("times-compared-as-texts"), view.totals().toList().get(0).warningCodes());
    assertEquals(List.of("times-compared-as-texts"), view.warningCodes());
    assertEquals(List.of("1"), column(view.filter("t < '2026-01-05 12:00'").totals(), "count"));
  }

  @Test
  void anEarlierViewLearnsWhyItRejectsUnixTime() {
    add("{'t':1767612600}");
    String hours = "'time':'/t','computed':{'h':'extract(hour from t)'},'values':{'h':{'max':'h'}}";
    define(hours + ",'rules':3");
    assertEquals(1, view.rejected().count());
    assertEquals(List.of("time-spellings-rejected"), view.status().orElseThrow().warningCodes());
    assertEquals(List.of(), define(hours + ",'rules':4"));
    assertEquals(List.of("11"), column(view.totals(), "h"));
  }

  @Test
  void aRoundedZeroKeepsItsPlaces() {
    add("{'n':-0.001}");
    String rounded = "'computed':{'x':'round(n, 2)'},'fields':{'f':'x'},'values':{'s':{'sum':'x'}}";
    assertEquals(List.of(), define(rounded));
    ViewTotal total = view.derive("d", "round(s - 0.001, 2)").totals("f").toList().get(0);
    assertEquals("0.00", total.fields().get("f"));
    assertEquals("0.00", total.values().get("s"));
    assertEquals("0.00", total.values().get("d"));

    assertEquals(List.of("round-drops-zeros"), define(rounded + ",'rules':3"));
    total = view.totals("f").toList().get(0);
    assertEquals("0", total.fields().get("f"));
    assertEquals("0.00", total.values().get("s"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      value = {
        "round(100 * running(n) / running(total(n))) # 100 10 83",
        "running(total(n) * 2) # 180 200 240",
        "previous(total(n)) # null 90 10",
        "previous(running(total(n))) # null 90 100",
        "running(n) # 90 10 100"
      })
  void aTotalCoversTheWindowsInWhichAGroupHasNoEntries(String formula, String want) {
    define(USAGE);
    add(
        "{'t':'2026-01-05','k':'a','n':90}",
        "{'t':'2026-02-05','k':'b','n':10}",
        "{'t':'2026-03-05','k':'a','n':10}",
        "{'t':'2026-03-05','k':'c','n':10}");
    assertEquals(
        want,
        String.join(" ", column(view.derive("x", formula).totals(MONTHS, "key").limit(3), "x")));
    assertEquals(List.of(), first(formula).warningCodes());
  }

  @Test
  void aRunningTotalWarnsOfWhatItCannotAddUp() {
    define(USAGE);
    add("{'t':'2026-01-05','k':'a','n':90}");
    assertEquals(List.of("running-not-additive"), first("running(total(users))").warningCodes());
    assertEquals(List.of("running-skips-windows"), first("running(total(n) - n)").warningCodes());
  }

  @Test
  void showingMoreMustBeConfirmedOnlyIfALinkWouldShowIt() {
    add("{'n':1,'cost':2}");
    define("'key':'/n','values':{'n':{'sum':'/n'}}");
    View other = cluster.client().view("other");
    other.define(definition("'key':'/n'"));
    var _ = other.linkForKey("1", Duration.ofHours(1));
    String values = "'values':{'n':{'sum':'/n'}}";
    assertEquals(List.of(), define("'key':'/n','fields':{'f':'/n'}," + values));
    var _ = view.linkForKey("1", Duration.ofHours(1), LinkOptions.totals().withFields("f"));
    for (String more :
        List.of(
            "'key':'/n','fields':{'f':'/cost'}," + values,
            "'key':'/cost','fields':{'f':'/n'}," + values)) {
      assertEquals(List.of("confirmation-required"), view.dryRunWarningCodes(definition(more)));
      assertEquals(List.of(), view.defineIfAbsent(definition(more)).warningCodes());
      assertThrows(ConfirmationRequiredException.class, () -> define(more), more);
    }
    // The link does not name these, so they stay hidden.
    assertEquals(
        List.of(), define("'key':'/n','fields':{'g':'/cost'},'values':{'cost':{'sum':'/cost'}}"));
    String again = "'key':'/n','values':{'n':{'sum':'/cost'}}";
    assertThrows(ConfirmationRequiredException.class, () -> define(again));
    view.confirmed().define(definition(again));
    assertEquals(List.of(), define(again));
  }

  @Test
  void aNewFormulaForALinkedKeyMustBeConfirmed() {
    add("{'n':1,'cost':2}");
    define("'computed':{'who':'n'},'key':'who'");
    var _ = view.linkForKey("1", Duration.ofHours(1));
    assertThrows(
        ConfirmationRequiredException.class, () -> define("'computed':{'who':'cost'},'key':'who'"));
  }

  @Test
  void aLinkShowsOtherMembersOrEntriesOnlyAfterAConfirmation() {
    String linked =
        "'key':'/n','where':{'/n':'1'},'filter':'n < 9','computed':{'due':'n * 2'},'values':{'v':{'sum':'due'}}";
    add("{'n':1,'cost':2}");
    define(linked);
    var _ = view.linkForKey("1", Duration.ofHours(1));
    for (String other :
        List.of(
            definition(linked.replace("'sum':'due'", "'sum':'/cost'")),
            definition(linked.replace("n * 2", "n * cost")),
            definition(linked.replace("'sum'", "'max'")),
            definition(linked.replace("'where':{'/n':'1'},", "")),
            definition(linked.replace("'filter':'n < 9',", "")),
            ("{'streams':'payroll'," + linked + "}").replace('\'', '"'))) {
      assertThrows(ConfirmationRequiredException.class, () -> view.define(other), other);
    }
    assertEquals(List.of(), define(linked.replace("n * 2", "n * 3")), "a new price");
  }

  @Test
  void theLinksOfADeletedViewShowMoreOnlyAfterAConfirmation() {
    String linked = "'key':'/n','fields':{'f':'/n'},'values':{'n':{'sum':'/n'}}";
    add("{'n':1,'cost':2}");
    define(linked);
    var _ = view.linkForKey("1", Duration.ofHours(1), LinkOptions.totals().withFields("f"));
    view.delete();
    for (String other :
        List.of(
            definition(linked.replace("'key':'/n'", "'key':'/cost'")),
            definition(linked.replace("'f':'/n'", "'f':'/cost'")),
            definition(linked.replace("'sum':'/n'", "'sum':'/cost'")),
            ("{'streams':'payroll'," + linked + "}").replace('\'', '"'))) {
      assertTrue(view.dryRunWarningCodes(other).contains("confirmation-required"), other);
      assertThrows(ConfirmationRequiredException.class, () -> view.define(other), other);
      assertThrows(ConfirmationRequiredException.class, () -> view.defineIfAbsent(other), other);
    }
    assertEquals(List.of(), define(linked.replace("'fields':{", "'fields':{'hidden':'/cost',")));

    view.delete();
    view.confirmed().defineIfAbsent(definition("'key':'/cost'"));
    assertTrue(view.status().isPresent());
  }

  @Test
  void aViewWithoutLinksCanBeDeletedAndDefinedDifferently() {
    add("{'n':1,'cost':2}");
    define("'key':'/n'");
    view.delete();
    assertEquals(List.of(), define("'key':'/cost'"));
  }

  @Test
  void leavingEntriesUnbilledMustBeConfirmed() {
    define("'period':'month'");
    add("{}");
    assertThrows(ConfirmationRequiredException.class, () -> define("'zone':'UTC'"));
    assertThrows(ConfirmationRequiredException.class, view::delete);
    view.confirmed().delete();
    assertEquals(Optional.empty(), view.status());
  }

  @Test
  void aDefinitionWarnsThatItsFilterSkipsEntriesWithoutAValue() {
    add("{'status':'paid'}", "{}");
    assertEquals(List.of("filter-skips-absent"), define("'filter':'status <> `test`'"));
    assertEquals(List.of(), define("'filter':'status is distinct from `test`'"));
  }
}
