package io.parley.app.statement.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.ForbiddenException;
import io.parley.app.statement.Statement;
import io.parley.app.view.Correction;
import io.parley.app.view.SampleCopy;
import io.parley.app.view.query.Slice;
import io.parley.replica.Entry;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.IdWindow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What a link sees of a view and its statements. Everything that it must not see is named "secret".
 */
class LinkScopeTest extends SalesFixture {
  private static final String SALES =
      """
      {'streams':['use.*','secret'],'time':'/t','key':'/k','period':'month','text':['/item'],
       'computed':{'secret':'n * 1'},'fields':{'item':'/item'},
       'values':{'n':{'sum':'secret','unit':'GBP'},'kinds':{'unique':'/n'}}}
      """;

  private static final List<String> REQUESTS =
      List.of(
          "views",
          "totals",
          "totals?by=key,site,stream,item&window=month",
          "totals?by=key&limit=1",
          "totals?by=key&sort=-n&limit=1",
          "totals?missing=key",
          "totals?missing=site",
          "totals?key=secret",
          "totals?site=secret",
          "totals?filter=item * 2 > 0",
          "totals?filter=key = 'secret' or n > 0",
          "totals?q=secret*",
          "entries",
          "entries?limit=1",
          "entries?q=secret*",
          "entries?field.item=secret",
          "entries?filter=item * 2 > 0",
          "periods",
          "periods?limit=1",
          "period/2027-01",
          "period/2026-12",
          "unbilled/2027-01",
          "unbilled/2027-02?limit=1",
          "unbilled/2027-02?after=secret",
          "statements/2027-01",
          "statement/2027-01/1?by=site,item",
          "statement/2027-01/1?key=secret",
          "statement/2027-01/2",
          "csv/2027-01/1");

  private final LinkReads acme = LinkReads.of(a, "acme", "");
  private final LinkReads york = LinkReads.of(a, "", "york");

  @BeforeEach
  void defineView() {
    define(SALES);
  }

  private static String payload(String key, String month, Object n, String item) {
    return "{'t':'%s-05T10:00:00Z','k':'%s','n':%s,'item':'%s'}".formatted(month, key, n, item);
  }

  private Entry sell(String key, String site, String month, Object n) {
    return sell(
        key, site, payload(key, month, n, (key + site).contains("secret") ? "secret" : "7"));
  }

  private Entry sell(String entryKey, String site, String payload) {
    NewEntry entry =
        new NewEntry(
            "use." + site,
            "application/json",
            payload.replace('\'', '"').getBytes(UTF_8),
            SampleCopy.from(site, entryKey));
    return a.node.write(batch -> batch.append(entry), 0).join();
  }

  private void replace(Entry original, String payload) {
    a.node.correct(
        Correction.of(original, IdWindow.EMPTY), original, original.attributes().key(), payload);
  }

  private List<String> responses(LinkReads link) {
    pass(Duration.ZERO);
    List<String> all = REQUESTS.stream().map(link::text).toList();
    all.forEach(text -> assertFalse(text.contains("secret") || text.contains("\"ann\""), text));
    return all;
  }

  private void addOthers(String key, String site) {
    for (String month : List.of("2026-12", JANUARY, FEBRUARY)) {
      sell(key, site, month, 1000);
      sell(key, site, month, "'secret'");
      sell(key, site, payload(key, month, 1000, "secret ".repeat(100)));
      // The index finds this one under acme too.
      sell("acme", site, payload(key, month, 1000, "secret"));
      replace(sell(key, site, month, 1000), null);
      a.node.append("secret", "secret", month, payload("secret", month, 1, "secret"));
      a.node.append("secret", "secret", month, payload("secret", month, 2, "secret"));
      a.node.append("secret", null, null, payload("", month, 2, "secret"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "acme, '', secret, york, 3",
    "acme bolt none, '', secret, york, 7",
    "'', york, acme, secret, 5",
    "'', york hull, secret, secret, 7",
    "acme, york, acme, secret, 1",
    "acme, york, secret, york, 1"
  })
  void otherCustomersChangeNoResponse(
      String keys, String sites, String otherKey, String otherSite, String sum) {
    LinkReads link = LinkReads.of(a, keys, sites);
    for (String month : List.of(JANUARY, FEBRUARY)) {
      sell("acme", "york", month, 1);
      sell("acme", "hull", month, 2);
      sell("bolt", "york", month, 4);
    }
    List<String> open = responses(link);
    addOthers(otherKey, otherSite);
    Entry billed = sell(otherKey, otherSite, JANUARY, 1000);
    assertIterableEquals(open, responses(link));
    assertEquals(sum + ", " + sum, link.items("totals?window=month", "values/n"));

    close(JANUARY);
    List<String> closed = responses(link);
    assertEquals(sum + " false", link.items("statements/2027-01", "values/n", "partial"));
    addOthers(otherKey, otherSite);
    replace(billed, null);
    assertIterableEquals(closed, responses(link));
    assertEquals(2, close(JANUARY).heading().number());
    assertIterableEquals(closed, responses(link));
    a.node.erase("secret");
    a.node.define("secret", SALES);
    assertIterableEquals(closed, responses(link));
  }

  @Test
  void pagesHaveEachOwnLineOnce() {
    for (String key : List.of("acme", "bolt", "zinc")) {
      sell(key, "york", JANUARY, 1);
      sell(key + "-secret", "secret", JANUARY, 2);
    }
    List<LinkReads> links = List.of(york, LinkReads.of(a, "zinc acme bolt", ""));
    links.forEach(
        link -> assertEquals("acme, bolt, zinc", link.items("unbilled/2027-01?limit=1", "key")));
    close(JANUARY);
    for (LinkReads link : links) {
      assertEquals("acme, bolt, zinc", link.items("statement/2027-01/1?limit=1", "key"));
      assertFalse(link.json("statement/2027-01/1?limit=3").getBoolean("more"));
      assertEquals("3 3 3", link.items("statements/2027-01", "entries", "keys", "values/n"));
      assertEquals("zinc, bolt, acme", link.items("entries?limit=1", "viewKey"));
    }
  }

  @Test
  void aCorrectionBetweenKeysShowsEachCustomerOnlyTheirSide() {
    Entry leaves = a.node.append("use.a", "acme", null, payload("acme", JANUARY, 1, "7"));
    Entry stays = a.node.append("use.a", "acme", null, payload("acme", JANUARY, 2, "7"));
    Entry comes = a.node.append("use.a", "secret", null, payload("secret", JANUARY, 4, "7"));
    close(JANUARY);
    replace(leaves, payload("secret", JANUARY, 1, "7"));
    replace(stays, payload("acme", JANUARY, 20, "7"));
    replace(comes, payload("acme", JANUARY, 4, "7"));
    responses(acme);
    assertEquals("2 4 2", acme.items("periods", "billed", "unbilled", "credits"));
    assertEquals("21 2", acme.items("unbilled/2027-01", "values/n", "values/kinds"));
    close(JANUARY);
    responses(acme);
    assertEquals("3 2, 21 2", acme.items("statements/2027-01", "values/n", "values/kinds"));
    assertEquals("24", acme.items("totals", "values/n"));

    VisibleBooks books = a.books().within(new Slice(Set.of("acme"), Set.of()));
    Statement supplement = books.statement(books.definition().periodNamed(JANUARY), 2);
    List<String> receipts = new ArrayList<>();
    books.forEachEntry(supplement, "acme", row -> receipts.addAll(row.reading().values().get(0)));
    books.forEachCredit(
        supplement, "acme", one -> receipts.addAll(one.row.reading().values().get(0)));
    assertEquals(List.of("20", "2", "1"), receipts);
  }

  @Test
  void aSiteGetsASignedLineOnlyIfNoOtherSiteIsInIt() {
    sell("acme", "york", JANUARY, 1);
    sell("acme", "secret", JANUARY, 2);
    sell("bolt", "york", JANUARY, 4);
    sell("secret", "secret", JANUARY, 8);
    close(JANUARY);
    VisibleBooks books = a.books().within(new Slice(Set.of(), Set.of("york")));
    Statement statement = books.statement(books.definition().periodNamed(JANUARY), 1);
    assertTrue(books.signedLine(statement, "bolt").isPresent());
    assertTrue(books.signedLine(statement, "secret").isEmpty());
    assertThrows(ForbiddenException.class, () -> books.signedLine(statement, "acme"));
    sell("acme", "york", JANUARY, 16);
    sell("acme", "secret", JANUARY, 32);
    assertEquals("2 1", york.items("periods", "billed", "unbilled"));
    assertEquals("acme 16", york.items("unbilled/2027-01", "key", "values/n"));
  }

  @Test
  void expiredEntriesComeFromTheLinksOwnLines() {
    sell("acme", "york", JANUARY, 1);
    sell("acme", "hull", JANUARY, 2);
    sell("bolt", "york", JANUARY, 4);
    sell("secret", "hull", JANUARY, 8);
    close(JANUARY);
    expire("use.york");
    expire("use.hull");
    assertEquals("", acme.items("entries"));
    sell("secret", "hull", JANUARY, 16);
    responses(acme);
    responses(york);
    assertEquals("3", acme.items("totals?values=n", "values/n"));
    assertEquals("5", york.items("totals?values=n", "values/n"));
    assertEquals("7", LinkReads.of(a, "acme bolt none", "").items("totals?values=n", "values/n"));
    assertEquals("2", LinkReads.of(a, "acme", "hull").items("totals?values=n", "values/n"));
    assertEquals("2 0", acme.items("periods", "billed", "unbilled"));
  }

  @Test
  void anErasedLineLeavesItsKeyAndMakesItsSitesPartial() {
    sell("acme", "york", JANUARY, 1);
    sell("bolt", "york", JANUARY, 2);
    sell("bolt", "hull", JANUARY, 4);
    Statement statement = a.close(JANUARY, true).statement();
    assertEquals("3 false", york.items("statements/2027-01", "values/n", "partial"));
    erase(a.books().signedLine(statement, "acme").orElseThrow().entry());
    a.node.erase("acme");
    assertEquals(
        "",
        acme.items("periods", "period")
            + acme.items("totals", "values")
            + acme.items("entries", "key"));
    assertEquals("2 true", york.items("statements/2027-01", "values/n", "partial"));
    assertTrue(york.text("csv/2027-01/1").contains("final-partial"));
    assertEquals(
        "4 false", LinkReads.of(a, "", "hull").items("statements/2027-01", "values/n", "partial"));
    assertFalse(LinkReads.of(a, "bolt", "").text("csv/2027-01/1").contains("erased"));
  }

  @Test
  void aLinkNeedsAnIssuerWhoReadsAllStreams() {
    sell("acme", "york", JANUARY, 1);
    sell("acme", "secret", JANUARY, 2);
    close(JANUARY);
    LinkReads link = acme.issuedByReaderOf("use.york");
    assertTrue(link.text("totals").startsWith("403"));
    assertTrue(link.text("entries").startsWith("403"));
    assertEquals("3", acme.issuedByReaderOf("use.*", "secret").items("totals", "values/n"));
    assertTrue(link.text("periods").startsWith("403"));
    assertTrue(acme.issuedByReaderOf("other").text("totals").startsWith("404"));
  }

  @Test
  void aLinkLearnsOfItsOwnRejectedEntries() {
    define(DATED);
    sell("acme", "york", JANUARY, "'x'");
    sell("bolt", "york", JANUARY, "'x'");
    sell("bolt", "hull", JANUARY, "'x'");
    assertTrue(acme.text("totals").startsWith("409 These totals would leave out 1 entry"));
    assertEquals(1, acme.json("totals?partial=true").getJsonObject("omitted").getInt("rejected"));
    assertEquals("2", york.items("periods", "rejected"));
  }

  @Test
  void aLinkLearnsOfARejectedEntryWhoseKeyIsOnlyInItsPayload() {
    define("{'streams':'use.*','key':'/who','values':{'n':{'sum':'/n'}}}");
    a.node.append("use.a", null, null, "{'who':'acme','n':'x'}");
    assertTrue(acme.text("totals").startsWith("409"));
    assertFalse(LinkReads.of(a, "bolt", "").json("totals").containsKey("partial"));
  }

  @Test
  void aLongKeyOpensItsShortenedForm() {
    String key = "k".repeat(600);
    sell("acme", "york", payload(key, JANUARY, 1, "7"));
    sell("acme", "york", payload(key + "2", JANUARY, 2, "7"));
    close(JANUARY);
    LinkReads link = LinkReads.of(a, key, "");
    assertEquals("1", link.items("totals?key=" + key, "values/n"));
    assertEquals("1", link.items("statement/2027-01/1", "values/n"));
  }
}
