package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.remote.Fields;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** What the commands say when a definition or a sender changes what is billed. */
@NullMarked
class PricesTest extends CommandFixture {
  private static final String TWO =
      "'computed':{'price':'n * 2'},'values':{'due':{'sum':'price','unit':'EUR'}}";
  private static final String THREE = TWO.replace('2', '3');
  private static final String USERS =
      "'key':'/k','fields':{'f':'/k'},'values':{'n':{'sum':'/n'},'users':{'unique':'/k'}}";

  private static String view(String members) {
    return ("{'streams':['s'],'time':'/t','period':'month'," + members + "}")
        .replace('\'', '"')
        .replace('`', '\'');
  }

  private Run define(String members, Object... options) {
    return piped(view(members), "views define bill", options).expect(0);
  }

  private void sell(String id, String month, String members) {
    piped(
            "{'id':'%s','t':'2020-%s-05',%s}\n".formatted(id, month, members).replace('\'', '"'),
            "append s --id-field id")
        .expect(0);
  }

  private void raiseThePrice() {
    define(TWO);
    assertEquals("", define(THREE, "--from", "2020-02").err());
    sell("a", "01", "'n':1");
    sell("b", "02", "'n':1");
  }

  private static void assertNoWarning(Run run) {
    assertFalse(run.expect(0).err().contains("warning"), run.err());
  }

  private List<String> rows(String command) {
    return parley(command)
        .expect(0)
        .out()
        .lines()
        .skip(1)
        .map(line -> line.replaceAll(" +", " "))
        .toList();
  }

  @Test
  void aDroppedEarlierPriceIsNamedByTheResponseAndByAClosingAtAnotherNode() {
    raiseThePrice();
    parley("views show bill --definition").expect(0, "--from 2020-02");
    String edited = THREE + ",'fields':{'id':'/id'}";
    assertNoWarning(define(edited, "--from", "2020-02", "--dry-run"));
    String[] named = {"before 2020-02", "computed.price changes from \"n * 2\" to \"n * 3\""};
    define(edited, "--dry-run").expect(0, named);
    define(edited, "--yes").expect(0, named);
    parley("close bill 2020-02").expect(0, named);
    parley("close bill 2020-01 --dry-run").expect(0, named);
    parley("close bill 2020-01 --url", cluster.url("n2")).expect(0, named).expect(0, "due 3 EUR");
    parley("statement bill 2020-01").expect(0, named);
    assertNoWarning(parley("close bill 2020-03"));
  }

  @Test
  void aRepeatedSetUpScriptIsRefusedUnlessItAsksForAnAbsentView() {
    define(TWO, "--if-absent").expect(0, "Created");
    raiseThePrice();
    parley("close bill 2020-01").expect(0, "due 2 EUR");
    assertNoWarning(define(TWO, "--if-absent").expect(0, "unchanged"));
    parley("close bill 2020-02 --dry-run").expect(0, "due 3 EUR");
    piped(view(TWO), "views define bill").expect(6, "from 2020-02 on", "add --yes");
    define(TWO, "--yes").expect(0, "from 2020-02 on", "from \"n * 3\"");
    assertTrue(parley("close bill 2020-02 --json").expect(0).out().contains("n * 3"));
    assertNoWarning(parley("close bill 2020-03"));
  }

  @Test
  void aPriceThatIsPutBackIsNoLongerNamed() {
    raiseThePrice();
    define(TWO, "--yes").expect(0, "n * 3");
    assertNoWarning(define(THREE, "--from", "2020-02"));
    assertNoWarning(define(TWO.replace('2', '4'), "--from", "2020-04"));
    assertNoWarning(parley("close bill 2020-04"));
  }

  @Test
  void anEarlierChangeAndADeletionDropPricesToo() {
    raiseThePrice();
    define(TWO.replace('2', '4'), "--from", "2020-04");
    piped(view(THREE), "views define bill --from 2020-02").expect(6, "from 2020-04 on", "n * 4");
    define(THREE, "--from", "2020-02", "--yes").expect(0, "from 2020-04 on", "n * 4");
    parley("views delete bill --dry-run --json").expect(0, "[\"confirmation-required\",");
    parley("views delete bill").expect(6, "2 entries", "2020-01", "add --yes");
    parley("views delete bill --yes").expect(0, "Deleted");
    define(TWO).expect(0, "from 2020-02 on", "n * 3");
    parley("close bill 2020-02").expect(0, "n * 3", "n * 4");
    parley("close bill 2020-01").expect(0);
    assertNoWarning(parley("views delete bill"));
  }

  @Test
  void aDeletionAsksBeforeItDropsAPriceThatNoStatementHasUsed() {
    raiseThePrice();
    parley("correct s --id b --void --reason returned").expect(0);
    parley("close bill 2020-01").expect(0, "due 2 EUR");
    parley("views delete bill").expect(6, "no statement has used", "add --yes");
    parley("close bill 2020-02").expect(0);
    parley("views delete bill").expect(0, "Deleted");
  }

  @Test
  void aTerminalIsAskedFirst() throws IOException {
    raiseThePrice();
    String command = "views define bill " + file(view(TWO));
    typed("n\n", command).expect(6, "n * 3", "--yes");
    assertEquals(List.of("5"), rows("totals bill").stream().map(String::strip).toList());
    typed("y\n", command).expect(0, "Replaced");
  }

  @Test
  void totalsSayWhichPeriodsLackAValueOrHaveAnotherUnit() {
    raiseThePrice();
    assertEquals("", parley("totals bill").err());
    define(
        THREE.replace("'EUR'}", "'USD'},'n':{'sum':'/n'}") + ",'fields':{'id':'/id'}",
        "--from",
        "2020-02",
        "--yes");
    parley("totals bill --by id")
        .expect(
            0,
            "due: the periods before 2020-02 have it in EUR",
            "n: the periods before 2020-02 lack",
            "id: the");
    parley("search bill --to 2020-02-01").expect(0, "in EUR");
    assertFalse(parley("totals bill --values n").err().contains("EUR"));
    assertEquals("", parley("totals bill --from 2020-02-01").err());
    parley("close bill 2020-01").expect(0, "due 2 EUR");
  }

  @Test
  void aClosingWarnsOfEntriesThatLackWhatTheFilterReadsUntilTheyAreCorrected() {
    define(TWO + ",'filter':'price <> 0','where':{'/type':['call']}");
    sell("a", "01", "'type':'call','n':1");
    sell("b", "01", "'type':'call','n':0");
    sell("c", "01", "'type':'login'");
    sell("d", "01", "'type':'call','count':2");
    sell("e", "01", "'type':'call','n':null");
    sell("f", "01", "'kind':'call','n':2");
    parley("close bill 2020-01")
        .expect(0, "skipped 2 entries without n,", "1 entry without /type,");
    assertNoWarning(parley("close bill 2020-02"));
    parley("correct s --id e --set n=2 --reason renamed").expect(0);
    parley("correct s --id f --void --reason renamed").expect(0);
    Run supplement = parley("close bill 2020-01").expect(0, "1 entry without n,", "due 4 EUR");
    assertFalse(supplement.err().contains("/type"));
    piped("{\"id\":\"g\",\"type\":\"call\"}\n", "append s").expect(0);
    parley("close bill 2020-03").expect(0, "without n or a readable time");
  }

  private void billAndMove() {
    define(TWO);
    piped("{\"id\":\"1\",\"t\":\"2020-01-05\",\"n\":5}\n", "append s --id-field id --key a")
        .expect(0);
    parley("close bill 2020-01").expect(0, "due 10 EUR");
    parley("correct s --id 1 --key b --keep-payload --reason moved").expect(0);
  }

  @Test
  void aConfirmedErasureSaysWhatItHasLost() {
    billAndMove();
    Run run = parley("erase --key b --reason asked --yes").expect(0, "Erased", "needs a credit");
    assertEquals(1, run.err().lines().filter(line -> line.contains("needs a credit")).count());
  }

  @Test
  void aCreditStopsAnErasureUntilTheSupplementIsMade() {
    billAndMove();
    Fields moved = Fields.parse(parley("tail s -n 1 --json").expect(0).out()).orElseThrow();
    String entry = "--entry " + moved.text("origin") + "/" + moved.text("sequence");
    for (String target : List.of("--key b", entry)) {
      parley("erase --reason asked " + target)
          .expect(6, "2020-01 of view bill needs a credit", "nothing was changed");
    }
    parley("close bill 2020-01").expect(0);
    parley("erase --key b --reason asked --keep-mentions --yes").expect(0, "Erased");
    parley("statement bill 2020-01 2 --key a").expect(0, "-10");
  }

  @Test
  void anErasureSaysBeforehandThatTheOldKeyOfAMovedEventNeedsASupplement() {
    billAndMove();
    String erase = "erase --key b --reason asked";
    parley(erase + " --dry-run").expect(0, "2020-01 of view bill needs a credit");
    typed("n\n", erase).expect(6, "needs a credit");
    parley("close bill 2020-01").expect(0);
    assertFalse(
        parley(erase + " --keep-mentions --yes").expect(0).err().contains("needs a credit"));
    parley("statement bill 2020-01 2 --key a").expect(0, "-10");
  }

  @Test
  void aClosingShowsWhatItBills() {
    raiseThePrice();
    Run closing = parley("close bill 2020-01").expect(0, "due 2 EUR");
    assertTrue(closing.err().replaceAll(" +", " ").contains("2020-01 1 1 0 "), closing.err());
    parley("correct s --id a --set n=5 --reason typo").expect(0);
    parley("close bill 2020-01 --dry-run").expect(0, "due 8 EUR");
  }

  @Test
  void aNewOrLowerHardLimitOnABilledStreamNeedsAConfirmation() {
    define(TWO);
    parley("streams set ** --hard-limit 30d").expect(6, "view \"bill\" bills them");
    parley("streams set s --hard-limit 30d").expect(6, "view \"bill\" bills them");
    parley("streams set s --hard-limit 30d --yes").expect(0);
    parley("streams set s --hard-limit 20d").expect(6, "view \"bill\" bills them");
    assertNoWarning(parley("streams set s --hard-limit 40d"));
    assertNoWarning(parley("streams set s --hard-limit none --retention 30d"));
    assertNoWarning(parley("streams set * --hard-limit 30d"));
    parley("streams set s --inherit").expect(6, "view \"bill\" bills them");
  }

  @Test
  void soDoesAViewThatBillsAStreamWithAHardLimit() {
    parley("streams set s --hard-limit 30d").expect(0);
    piped(view(TWO), "views define bill").expect(6, "hard limit of \"s\"");
    define(TWO, "--yes");
    define(TWO);
  }

  private void sellToOneCustomer(String month) {
    for (String key : List.of("42", "42.0", "4.2e1")) {
      sell(month + key, month, "'n':1.50,'k':" + key);
    }
  }

  @Test
  void equalNumbersAreOneKeyFieldAndUserButStringsStayApart() {
    define(USERS + ",'filter':'k like `42%`'");
    sellToOneCustomer("01");
    parley("totals bill --key 42.0").expect(0, "as 42");
    sell("text", "01", "'n':1,'k':'42.0'");
    assertEquals(List.of("42 42 4.50 1", "42.0 42.0 1 1"), rows("totals bill --by key,f"));
    parley("erase --key 42 --partial --yes --reason asked").expect(0);
    assertEquals(List.of("42.0 1 1"), rows("totals bill --by key"));
  }

  @Test
  void aViewKeepsItsRulesUntilItAsksForOthersAndClosedPeriodsKeepThemForGood() throws IOException {
    define(USERS + ",'rules':2");
    List.of("01", "02", "03").forEach(this::sellToOneCustomer);
    parley("close bill 2020-01").expect(0, "3 keys");
    define(USERS).expect(0, "unchanged");
    define(USERS + ",'filter':'n > 0'", "--from", "2020-02");
    define(USERS + ",'rules':3", "--from", "2020-03");
    parley("close bill 2020-02").expect(0, "3 keys");
    parley("close bill 2020-03").expect(0, "1 key");
    parley("correct s --id 0142.0 --void --reason wrong").expect(0);
    parley("close bill 2020-01").expect(0);
    assertTrue(rows("statement bill 2020-01 2").get(1).startsWith("42.0 -1.50"));
    Path policy = file(parley("policy").expect(0).out());
    for (String period : List.of("2020-01", "2020-03")) {
      parley("recompute", cluster.url("n1") + "/parley", "bill", period, "--policy", policy)
          .expect(0, "ok");
    }
  }

  @Test
  void aLoadSaysWhyACorrectedFileDoesNotCountOnceItsBilledRowsHaveExpired() throws IOException {
    define(TWO);
    String load = "append s --csv --id-field id";
    Path undone = file("id,t,n\na,2020-01-05,1\nb,2020-01-05,10\nc,2020-01-05,100\n");
    parley(load, undone).expect(0);
    sell("kept", "01", "'n':5");
    parley("close bill 2020-01 --url", cluster.url("n2")).expect(0);
    parley("append s --undo", undone).expect(0);
    parley("close bill 2020-01 --url", cluster.url("n2")).expect(0);
    parley("streams set s --retention 1s --yes").expect(0);
    cluster.advance(Duration.ofHours(1));
    cluster.advance(Duration.ofDays(8));
    Path changed =
        file("id,t,n\na,2020-01-05,1\nb,2020-01-05,10\nc,2020-01-05,200\nkept,2020-01-05,6\n");
    parley(load, changed, "--dry-run").expect(2, "2 more", "line 5: a statement has billed");
    parley(load, changed).expect(6, "as voided");
  }

  @Test
  void aLoadSaysWhyUndoneRowsThatHaveExpiredDoNotCount() throws IOException {
    define(TWO);
    Path rows = file("id,t,n\na,2020-01-05,1\nb,2020-01-05,2\nc,2020-01-05,3\n");
    String load = "append s --csv --id-field id";
    parley(load, rows).expect(0);
    parley("append s --undo", rows).expect(0);
    parley("close bill 2020-01").expect(0);
    parley("streams set s --retention 1s --yes").expect(0);
    cluster.advance(Duration.ofHours(1));
    parley(load, rows, "--dry-run").expect(2, "as voided", "2 more");
    cluster.advance(Duration.ofDays(8));
    parley(load, rows).expect(6, "as voided", "another id");
    assertEquals(List.of(), rows("search bill"));
    assertNoWarning(piped("id,t,n\nd,2020-01-05,1\n", load));
  }
}
