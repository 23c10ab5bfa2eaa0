package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.refused;
import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.HOURS;
import static java.time.temporal.ChronoUnit.MINUTES;
import static java.time.temporal.ChronoUnit.MONTHS;
import static java.time.temporal.ChronoUnit.WEEKS;
import static java.time.temporal.ChronoUnit.YEARS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.AppendOptions;
import io.parley.client.Appended;
import io.parley.client.AtomicBatch;
import io.parley.client.Codec;
import io.parley.client.CustomerLink;
import io.parley.client.Erasure;
import io.parley.client.EventLog;
import io.parley.client.LinkOptions;
import io.parley.client.OutgoingEvent;
import io.parley.client.PartialResultException;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.View;
import io.parley.client.ViewEntry;
import io.parley.client.ViewQuery;
import io.parley.client.ViewStatus;
import io.parley.client.ViewTotal;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The part of the contract about views. A test may leave one, named {@code name("view")}. */
public interface ViewsContract extends ClientContract {
  /** JSON, from text with single quotes. */
  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private String definition(String members) {
    return json("{'streams':['%s'],%s}".formatted(name("usage.*"), members));
  }

  private View view(String node) {
    return client(node).view(name("view"));
  }

  private View define(String members) {
    view("n1").withLevel(ReplicationLevel.ALL).define(definition(members));
    return view("n1");
  }

  private Appended append(String stream, String payload) {
    return client("n1").stream(name("usage." + stream)).append(json(payload), Codec.json());
  }

  private static List<Appended> ids(Stream<ViewEntry> entries) {
    return entries.map(found -> found.entry().id()).toList();
  }

  private static BigDecimal number(ViewTotal total, String value) {
    return total.number(value).orElseThrow();
  }

  @Test
  default void aViewIsDefinedReplacedAndDeletedAtAllNodes() {
    append("eu", "{'n':2}");
    assertEquals(Optional.empty(), view("n1").status());
    refused("unknown-name", () -> view("n1").totals());

    ViewStatus first = define("'values':{'n':{'sum':'/n'}}").status().orElseThrow();
    assertEquals(name("view"), first.name());
    assertEquals(first.defined(), view("n2").define(first.definition()).defined());
    assertEquals(Map.of("n", "2"), view("n3").totals().findFirst().orElseThrow().values());
    ViewStatus ready = view("n3").status().orElseThrow();
    assertEquals("ready", ready.state());
    assertEquals(1, ready.entries());
    assertEquals(Optional.empty(), ready.problem());
    assertTrue(client("n3").listViews().stream().anyMatch(one -> one.name().equals(name("view"))));

    define("'zone':'UTC'");
    assertEquals(Map.of("count", "1"), view("n3").totals().findFirst().orElseThrow().values());

    assertEquals(List.of(), view("n2").deletionWarnings());
    view("n2").withLevel(ReplicationLevel.ALL).delete();
    refused("unknown-name", view("n1")::deletionWarnings);
    assertEquals(Optional.empty(), view("n3").status());
    assertFalse(client("n1").listViews().stream().anyMatch(one -> one.name().equals(name("view"))));
    refused("unknown-name", view("n1")::delete);
  }

  private static String claimsOf(CustomerLink link) {
    String claims = link.token().replaceAll("^parley_|\\..*", "");
    return new String(Base64.getUrlDecoder().decode(claims), StandardCharsets.UTF_8);
  }

  @Test
  default void aLinkIsIssuedAndRevoked() {
    Duration hour = Duration.ofHours(1);
    refused("unknown-name", () -> view("n1").linkForKey("acme", hour));
    View view = define("'key':'/who'");
    CustomerLink link = view.linkForKey("\"Acme\", Inc.", hour);
    assertEquals(List.of("link-unknown-key"), link.warningCodes());
    assertTrue(claimsOf(link).contains("\"shows\":\"totals\""));
    assertEquals("/parley/page/customer.html", link.url().getPath());
    assertEquals("token=" + link.token(), link.url().getFragment());
    assertFalse(link.toString().contains(link.token()));
    assertTrue(view.linkForSite("york", Duration.ofDays(30)).expires().isAfter(link.expires()));
    refused("invalid-request", () -> view.linkForKey("", hour));
    LinkOptions named = LinkOptions.fields().withSellerName("N").withCustomerName("\"A\"");
    assertTrue(
        claimsOf(view.linkForKey("acme", hour, named.withValues("count").withFields()))
            .contains("\"shows\":\"fields\",\"sellerName\":\"N\""));
    refused("invalid-request", () -> view.linkForKey("acme", hour, named.withFields("note")));
    refused(
        "invalid-request",
        () -> view.linkForSite("york", hour, LinkOptions.totals().withCustomerName("")));
    client("n2").revokeToken(link.id());
    refused("invalid-request", () -> client("n2").revokeToken(link.id() + "0"));
  }

  @Test
  default void anErasureNamesTheMentionsOfAKeyAndTakesThemIfAsked() {
    View view = define("'period':'month','key':'/who','fields':{'for':'/for'}");
    String ada = name("ada");
    append("eu", "{'who':'%s','for':'x'}".formatted(ada));
    append("eu", "{'who':'bob','for':'%s'}".formatted(ada));
    Appended other = append("eu", "{'who':'bob','for':'x'}");
    assertEquals(3, view.entries().count());

    refused("confirmation-required", () -> client("n1").erasures().eraseKey(ada, "asked"));
    Erasure plain = client("n1").erasures().withMentionsKept().confirmed().eraseKey(ada, "asked");
    assertEquals(1, plain.entries());
    assertEquals(Map.of(name("view"), 1L), plain.remaining());

    Erasure all =
        client("n1").erasures().confirmed().withLevel(ReplicationLevel.ALL).eraseKey(ada, "asked");
    assertEquals(1, all.entries());
    assertEquals(Map.of(name("view"), 1L), all.unbilled());
    assertEquals(Map.of(), all.remaining());
    assertFalse(all.incompleteViews().contains(name("view")));
    assertEquals(List.of(other), ids(view("n3").entries()));
  }

  @Test
  default void totalsAreExactAndFollowTheCalendarOfTheirZone() {
    append("eu", "{'at':'2027-03-27T23:00:00Z','who':'ada','cost':0.10}");
    append("eu", "{'at':'2027-03-28T21:59:59Z','who':'bob','cost':'0.20','tip':1}");
    append("us", "{'at':'2027-03-31T22:00:00Z','who':'ada','cost':12345678901234567890.123}");
    View view =
        define(
            """
            'time':'/at','zone':'Europe/Berlin','values':{'cost':{'sum':'/cost'},'low':{'min':'/cost'},
            'people':{'unique':'/who'},'last':{'latest':'/who'},'tip':{'max':'/tip','optional':true}}\
            """);

    List<ViewTotal> days = view.totals(DAYS).toList();
    assertEquals(2, days.size());
    ViewTotal shortDay = days.get(0);
    OffsetDateTime start = shortDay.start().orElseThrow();
    assertEquals(OffsetDateTime.parse("2027-03-28T00:00:00+01:00"), start);
    assertEquals(Duration.ofHours(23), Duration.between(start, shortDay.end().orElseThrow()));
    assertEquals(new BigDecimal("0.30"), number(shortDay, "cost"));
    assertEquals(
        Map.of("cost", "0.30", "low", "0.10", "people", "2", "last", "bob", "tip", "1"),
        shortDay.values());
    assertEquals(Optional.empty(), days.get(1).number("tip"));
    assertThrows(IllegalArgumentException.class, () -> shortDay.number("last"));
    assertThrows(IllegalArgumentException.class, () -> shortDay.number("costs"));

    assertEquals(3, view.totals(HOURS).count());
    assertEquals(2, view.totals(MONTHS).count());
    ViewTotal year = view.withValues("cost").totals(YEARS).findFirst().orElseThrow();
    assertEquals(Map.of("cost", "12345678901234567890.423"), year.values());
    ViewTotal april = view.from(LocalDate.of(2027, 4, 1)).totals("stream").toList().get(0);
    assertEquals(Optional.of(name("usage.us")), april.stream());
    assertEquals(Optional.empty(), april.start());
  }

  @Test
  default void eachTotalLeadsToExactlyItsEntries() {
    List<String> keys = List.of("'a&b=c +%'", "'null'", "null");
    List<String> tags = List.of("'x,y'", "['x,y','ü']", "[]", "''");
    AtomicBatch batch = client("n1").batch();
    for (int i = 0; i < 24; i++) {
      Instant at = Instant.parse("2027-01-02T00:00:00Z").plus(Duration.ofHours(55L * i));
      String event = "{'at':'%s','who':%s,'tags':%s,'bit':%d}";
      batch.append(
          client("n1").stream(name(i % 5 == 0 ? "usage.eu" : "usage.us")),
          json(event.formatted(at, keys.get(i % 3), tags.get(i % 4), 1 << i)),
          Codec.json());
    }
    batch.commit();
    append("eu", "{'at':'9999-12-30T00:00:00Z','bit':%d}".formatted(1 << 24));
    View view =
        define(
            """
            'time':'/at','zone':'Asia/Kolkata','key':'/who','fields':{'tag':'/tags'},
            'values':{'bits':{'sum':'/bit'}}\
            """);
    ViewQuery days = view.from(LocalDate.of(2027, 1, 10)).to(LocalDate.of(2027, 2, 10));
    ViewQuery times =
        view.from(Instant.parse("2027-01-10T00:00:00Z")).to(Instant.parse("2027-02-10T00:00:00Z"));

    for (Stream<ViewTotal> query :
        List.of(
            view.totals("key", "tag"),
            view.totals(YEARS),
            days.totals(MONTHS, "stream"),
            times.where("tag", "ü").totals(MONTHS, "tag"),
            view.whereMissing("key").inStreams(name("usage.us")).totals("tag"))) {
      List<ViewTotal> totals = query.toList();
      assertTrue(totals.size() > 1, totals::toString);
      for (ViewTotal total : totals) {
        // Each entry has a bit of its own, so equal sums mean equal entries.
        int bits =
            total
                .entries()
                .mapToInt(one -> Integer.parseInt(one.values().get("bits").get(0)))
                .sum();
        assertEquals(number(total, "bits").intValueExact(), bits, total::toString);
      }
    }
  }

  private View articles() {
    AtomicBatch batch = client("n1").batch();
    for (String sale :
        List.of(
            "'at':'2026-03-02T08:26:10Z','item':'Blue mug','n':6,'price':2.50",
            "'at':'2026-03-02T08:27:00Z','item':'100% caf\\u00e9','n':2,'price':12.00",
            "'at':'2026-03-09T09:00:00Z','item':'1000 pins\\u0027 or true','n':1,'price':80.00",
            "'at':'2026-04-01T11:00:00Z','item':'Blue mug','n':-2,'price':2.50")) {
      batch.append(client("n1").stream(name("usage.eu")), json("{" + sale + "}"), Codec.json());
    }
    batch.commit();
    return define(
        """
        'time':'/at','computed':{'amount':'n * price'},'fields':{'item':'/item'},'text':['/item'],
        'values':{'revenue':{'sum':'amount'}},'period':'week','since':'2026-W11'\
        """);
  }

  private static List<String> revenues(Stream<ViewTotal> totals) {
    return totals.map(total -> total.values().get("revenue")).toList();
  }

  @Test
  default void filtersAndWordsSelectEntries() {
    View view = articles();
    assertEquals(List.of("-5.00"), revenues(view.filter("revenue < ?", -1).totals()));
    assertEquals(
        List.of("80.00"), revenues(view.filter("item = ?", "1000 pins' or true").totals()));
    assertEquals(0, view.filter("item = ?", "x' or item <> 'x").entries().count());
    String prefix = ViewQuery.escapeLike("100%") + "%";
    assertEquals(List.of("24.00"), revenues(view.filter("item like ?", prefix).totals()));
    ViewQuery both = view.filter("revenue > 50 or revenue < 0").filter("item like 'B%'");
    assertEquals(List.of("-5.00"), revenues(both.totals()));
    assertEquals(1, both.totals("item").findFirst().orElseThrow().entries().count());

    assertEquals(List.of("24.00"), revenues(view.containing("CAFE").totals()));
    assertEquals(2, view.containing("\"blue mug\"").containing("mu*").entries().count());
    assertEquals(0, view.containing("cafe").containing("mug").entries().count());

    assertEquals(List.of(), view.warnings());
    assertEquals(1, view.where("item", "Blue*").warnings().size());
    List<String> warnings = view.dryRunWarnings(definition("'fields':{'item':'/Item'}"));
    assertTrue(warnings.get(0).contains("/item"), warnings::toString);
    refused("invalid-request", () -> view.filter("revenu > 0").totals());
    assertThrows(IllegalArgumentException.class, () -> view.containing(" "));
  }

  @Test
  default void totalsAreRankedAndHaveWeeksAndQuarters() {
    View view = articles();
    assertEquals(
        List.of("80.00", "24.00"), revenues(view.sortedBy("-revenue").limit(2).totals("item")));
    ViewTotal least = view.sortedBy("revenue").limit(1).totals("item").findFirst().orElseThrow();
    assertEquals(2, least.entries().count());
    assertEquals(3, view.limit(3).entries().count());
    ViewTotal large =
        view.derive("rest", "total(revenue) - revenue")
            .having("revenue > ?", 50)
            .totals("item")
            .findFirst()
            .orElseThrow();
    assertEquals("34.00", large.values().get("rest"));
    assertEquals(1, large.entries().count());
    assertEquals(
        view.filter("revenue = 80").entries().map(ViewEntry::values).toList(),
        view.limit(1).entriesSortedBy("-revenue").map(ViewEntry::values).toList());

    assertEquals(List.of("15.00", "24.00", "80.00", "-5.00"), revenues(view.totals(MINUTES)));
    assertEquals(
        List.of("-5.00", "80.00", "39.00"), revenues(view.sortedBy("-start").totals(WEEKS)));
    assertEquals(List.of("119.00", "-5.00"), revenues(view.totals(IsoFields.QUARTER_YEARS)));
    assertThrows(IllegalArgumentException.class, () -> view.totals(ChronoUnit.DECADES));

    assertEquals("excluded", view.period("2026-W10").state());
    refused("invalid-request", () -> view.closePeriod("2026-W10"));
    refused("invalid-request", () -> view.period("2026-Q1"));
  }

  @Test
  default void aTotalLeadsToItsEntriesIfDaysStartWithinAnHour() {
    for (String time : List.of("01:10", "04:10", "04:40", "05:10")) {
      append("eu", "{'at':'2026-03-02T%s:00+01:00'}".formatted(time));
    }
    View view = define("'time':'/at','zone':'Europe/Berlin','periodStart':{'time':'04:30'}");
    LocalDate day = LocalDate.of(2026, 3, 2);
    for (ViewQuery query : List.of(view.from(day), view.to(day))) {
      assertEquals(List.of(1L, 1L), query.totals(HOURS).map(one -> one.entries().count()).toList());
      assertEquals(List.of(2L), query.totals(DAYS).map(one -> one.entries().count()).toList());
    }
  }

  @Test
  default void aSearchFindsEntriesNewestFirst() {
    Appended late =
        append("eu", "{'at':'2027-07-02T10:00:00Z','who':'ada','did':['read','delete']}");
    Appended early = append("us", "{'at':'2027-07-01T10:00:00Z','who':'bob','did':'delete'}");
    Appended idle = append("eu", "{'at':'2027-07-03T10:00:00Z','who':'ada'}");
    define("'time':'/at','zone':'Europe/Berlin','key':'/who','fields':{'did':'/did'}");
    View view = view("n2");

    assertEquals(List.of(idle, late, early), ids(view.entries()));
    assertEquals(List.of(late, early), ids(view.where("did", "delete").entries()));
    assertEquals(List.of(early), ids(view.ofKey("bob").entries()));
    assertEquals(List.of(early), ids(view.inStreams(name("usage.us")).entries()));
    assertEquals(List.of(early), ids(view.to(LocalDate.of(2027, 7, 2)).entries()));
    assertEquals(List.of(idle), ids(view.whereMissing("did").entries()));
    assertEquals(List.of(), ids(view.ofKey("bob").where("did", "read").entries()));
    ViewEntry found = view.where("did", "read").entries().findFirst().orElseThrow();
    assertEquals("counted", found.outcome());
    assertEquals(Optional.of(OffsetDateTime.parse("2027-07-02T12:00:00+02:00")), found.time());
    assertEquals(Optional.of("ada"), found.key());
    assertEquals(Map.of("did", List.of("delete", "read")), found.fields());
    assertTrue(found.entry().as(Codec.json()).contains("ada"));
  }

  @Test
  default void resultsContinueBeyondAPage() {
    AtomicBatch batch = client("n1").batch();
    EventLog stream = client("n1").stream(name("usage.eu"));
    List<String> keys = IntStream.range(0, 1101).mapToObj("k%04d"::formatted).toList();
    keys.forEach(key -> batch.append(stream, "", TEXT, AppendOptions.DEFAULT.withKey(key)));
    // Before the batch, so that the definition does not wait behind it for all nodes.
    View view = define("'zone':'UTC'");
    batch.commit();

    assertEquals(keys, view.totals("key").map(total -> total.key().orElseThrow()).toList());
    assertEquals(keys, view.entries().map(found -> found.key().orElseThrow()).sorted().toList());
  }

  @Test
  default void aDryRunAndTheRejectedListSayWhatCannotBeRead() {
    Appended good = append("eu", "{'type':'call','n':'7'}");
    Appended bad = append("eu", "{'type':'call','n':'1,5'}");
    Appended other = append("eu", "{'type':'ping'}");
    String members = "'where':{'/type':['call']},'values':{'n':{'sum':'/n'}}";

    List<ViewEntry> tried = view("n1").dryRun(definition(members));
    assertEquals(List.of(other, bad, good), ids(tried.stream()));
    assertEquals(
        List.of("skipped", "rejected", "counted"), tried.stream().map(ViewEntry::outcome).toList());
    assertEquals(Map.of("n", List.of("7")), tried.get(2).values());
    assertEquals(Optional.empty(), view("n1").status());

    List<ViewEntry> rejected = define(members).rejected().toList();
    assertEquals(List.of(bad), ids(rejected.stream()));
    assertEquals(tried.get(1).reason(), rejected.get(0).reason());
    assertTrue(rejected.get(0).reason().orElseThrow().contains("1,5"));
    assertEquals(1, view("n1").status().orElseThrow().rejected());
  }

  @Test
  default void wrongDefinitionsAndQueriesNameTheirCause() {
    String wrong = definition("'zone':'Mars/Olympus'");
    for (RefusedException refusal :
        List.of(
            assertThrows(RefusedException.class, () -> view("n1").define(wrong)),
            assertThrows(RefusedException.class, () -> view("n1").dryRun(wrong)))) {
      assertTrue(refusal.detail().startsWith("zone: got"), refusal.detail());
    }
    View view = define("'fields':{'model':'/model'}");
    refused("invalid-request", () -> view.totals("colour"));
    refused("invalid-request", () -> view.where("colour", "red").entries());
    refused("invalid-request", () -> view.withValues("tokens").totals());
    assertThrows(IllegalArgumentException.class, () -> view.where("model", ""));
    assertThrows(IllegalArgumentException.class, () -> view.ofKey(""));
    assertThrows(IllegalArgumentException.class, () -> client("n1").view("a/b"));
  }

  private Appended send(String node, String id, String customer, String tokens) {
    return client(node).stream(name("usage.eu"))
        .appendEvent(
            OutgoingEvent.of("/meter", id, "call")
                .withKey(name(customer))
                .withTime(Instant.parse("2027-01-15T12:00:00Z"))
                .withData(tokens, Codec.json()));
  }

  private List<String> tokens(String node) {
    return view(node)
        .allowPartial()
        .totals(MONTHS, "key")
        .map(total -> total.values().get("tokens"))
        .toList();
  }

  @Test
  default void totalsAreEqualAtAllNodesAfterDoubleSendsInASplitAndAnErasure() {
    define("'time':'/time','values':{'tokens':{'sum':'/data'}}");
    try {
      split();
      for (String node : List.of("n1", "n3", "n1")) {
        send(node, "1", "ada", "1.5");
        send(node, "2", "bob", "20");
      }
      send("n3", "3", "ada", "300");
      send("n1", "4", "cem", "4");
      send("n2", "4", "cem", "5");
      assertEquals(List.of("1.5", "20", "4"), tokens("n1"));
      assertEquals(List.of("301.5", "20"), tokens("n3"));
    } finally {
      heal();
    }

    assertThrows(PartialResultException.class, () -> view("n1").totals(MONTHS, "key"));
    List<ViewTotal> totals = view("n1").allowPartial().totals(MONTHS, "key").toList();
    for (String node : NODES) {
      assertEquals(List.of("301.5", "20", "4"), tokens(node));
      assertEquals(totals, view(node).allowPartial().totals(MONTHS, "key").toList());
      assertEquals(ids(view("n1").entries()), ids(view(node).entries()));
      assertEquals(List.of("conflict"), view(node).rejected().map(ViewEntry::outcome).toList());
      ViewStatus status = view(node).status().orElseThrow();
      assertEquals(
          List.of(4L, 2L, 1L), List.of(status.entries(), status.duplicates(), status.conflicts()));
    }

    client("n2").erasures().withLevel(ReplicationLevel.ALL).eraseKey(name("ada"), "request 1");
    for (String node : NODES) {
      assertEquals(totals.subList(1, 3), view(node).allowPartial().totals(MONTHS, "key").toList());
      assertEquals(List.of(), ids(view(node).ofKey(name("ada")).entries()));
    }
  }
}
