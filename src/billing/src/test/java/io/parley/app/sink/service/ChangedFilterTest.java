package io.parley.app.sink.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.product.ChangingZone;
import io.parley.app.view.Versions;
import io.parley.app.view.ViewDefinition;
import io.parley.local.LocalNetwork;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.RetentionLimits;
import io.parley.text.internal.Warning;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An entry that only a changed filter admits gets its row, or its table is unverified. */
class ChangedFilterTest {
  private static final String VIEW =
      "{'streams':'sales','time':'/t','period':'month','zone':'"
          + ChangingZone.ID
          + "','filter':'n > %s','values':{'n':{'sum':'/n'}}}";

  private final Warehouse database = Warehouse.inMemory();

  /** It begins on 15 January 2027. */
  private final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);

  private SinkNode a;

  @BeforeEach
  void start(@TempDir Path secrets) {
    ChangingZone.set(0, true);
    a = new SinkNode("a", network, secrets, null, database.source);
    network.settle();
    a.node.define("v", VIEW.formatted(5));
    a.put("dwh", "{'view':'v','sql':{'dataSource':'jdbc/dwh','table':'t'}}");
    run(6);
  }

  @AfterEach
  void close() {
    ChangingZone.set(0, true);
    database.close();
  }

  @Test
  void itExpiresWhileTheTableRefusesItsRow() {
    Entry small = sell("2027-01", 1);
    database.refused = "INSERT INTO \"t\"";
    admitFrom("2027-01");
    assertEquals(SinkStatus.State.FAILING, a.sinks.status("dwh").state());
    expire(small);
    database.refused = null;
    assertTable(List.of(), "table-verdict");
  }

  @Test
  void aHardLimitTakesItWhileTheSinkIsPaused() {
    Entry small = sell("2027-01", 1);
    pause(true);
    admitFrom("2027-01");
    expire(small);
    pause(false);
    assertTable(List.of(), "table-verdict");
  }

  @Test
  void itIsBilledAndExpiresWhileTheSinkIsPaused() {
    Entry small = sell("2027-02", 1);
    pause(true);
    admitFrom("2027-02");
    closePeriod("2027-02");
    expire(small);
    pause(false);
    assertTable(List.of(), "table-verdict");
  }

  @Test
  void theExpiryOfAnUnchangedPeriodRaisesNoDoubt() {
    Entry billed = sell("2027-01", 7);
    Entry small = sell("2027-02", 1);
    closePeriod("2027-01");
    pause(true);
    admitFrom("2027-02");
    expire(billed);
    pause(false);
    assertTable(List.of("1", "7"));

    pause(true);
    closePeriod("2027-02");
    expire(small);
    a.restart();
    pause(false);
    assertTable(List.of("1", "7"));
  }

  @Test
  void anEntryThatHasExpiredBeforeTheChangeRaisesNoDoubt() {
    expire(sell("2027-01", 1));
    sell("2027-01", 2);
    admitFrom("2027-01");
    assertTable(List.of("2"));
  }

  @Test
  void itIsBilledEarlyInAPeriodAfterThatOfTheChange() {
    Entry small = sell("2027-03", 1);
    pause(true);
    admitFrom("2027-02");
    closePeriod("2027-03");
    expire(small);
    pause(false);
    assertTable(List.of(), "table-verdict");
  }

  @Test
  void itIsDatedAheadAndAHardLimitTakesIt() {
    sell("2027-02", 1);
    pause(true);
    admitFrom("2027-02");
    expireByHardLimit();
    pause(false);
    assertTable(List.of(), "table-verdict");
  }

  @Test
  void itExpiresWhileNewZoneRulesHaveMovedTheChangeAcrossIt() {
    admitFrom("2027-02");
    Entry small = sellAt("2027-01-31T23:30:00Z", "late", 1);
    pause(true);
    ChangingZone.set(1, true);
    a.restart();
    run(6);
    closePeriod("2027-02");
    expire(small);
    pause(false);
    assertTable(List.of(), "table-verdict");
  }

  @Test
  void itExpiresWhileAnotherEntryWithItsIdHasARow() {
    expire(sellAt("2027-01-05T10:00:00Z", "17", 7));
    Entry small = sellAt("2027-02-05T10:00:00Z", "17", 1);
    database.refused = "UPDATE \"t\"";
    admitFrom("2027-02");
    assertEquals(SinkStatus.State.FAILING, a.sinks.status("dwh").state());
    expire(small);
    database.refused = null;
    assertTable(List.of("7"), "table-verdict");
  }

  @Test
  void itExpiresBeforeThisReleaseHasComparedTheTable() {
    Entry small = sell("2027-01", 1);
    pause(true);
    admitFrom("2027-01");
    expire(small);
    upgrade();
    assertTable(List.of(), "table-verdict");
  }

  @Test
  void anEarlierReleaseMayHaveMissedItWhenItFollowedTheChange() {
    Entry small = sell("2027-01", 1);
    admitFrom("2027-01");
    pause(true);
    expire(small);
    upgrade();
    assertTable(List.of("1"), "table-verdict");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'least':'5'|'least':'0'|true",
        "'price':'n * 2'|'price':'m * 2'|true",
        "'price':'n * 2'|'price':'n * 2.5'|false",
        "'sum':'price'|'sum':'price','optional':true|true",
        "'key':'/n'|'key':'/m'|true",
        "'f':'/n'|'f':'/m'|true"
      })
  void anUpgradeDoubtsEveryChangeThatMayHaveAdmittedAnEntry(
      String before, String after, boolean doubted) {
    String view =
        "{'streams':'sales','time':'/t','period':'month','key':'/n','fields':{'f':'/n'},"
            + "'computed':{'least':'5','price':'n * 2'},'filter':'n > least',"
            + "'values':{'n':{'sum':'price'}}}";
    a.node.define("w", view);
    a.put("other", "{'view':'w','sql':{'dataSource':'jdbc/dwh','table':'u'}}");
    run(30);
    Entry sale = sell("2027-01", 7);
    ViewDefinition next = ViewDefinition.parse(view.replace(before, after).replace('\'', '"'));
    a.node.define(
        "w", Versions.changed(a.node.views.get("w").definition(), next, "2027-01").stored());
    run(30);
    a.node.write(a.sinks.pausing("other", true));
    run(6);
    expire(sale);
    database.sql("DELETE FROM `parley_sinks` WHERE target <> 'u' AND epoch = 4");
    a.restart();
    a.node.write(a.sinks.pausing("other", false));
    run(30);
    assertEquals(doubted, !a.sinks.status("other").doubts().isEmpty());
  }

  @Test
  void anUpgradeAfterAChangeThatKeptTheFilterRaisesNoDoubt() {
    sell("2027-01", 7);
    change(VIEW.formatted(5).replace("'/n'}", "'/n'},'m':{'sum':'/n'}"), "2027-01");
    expireByHardLimit();
    pause(true);
    upgrade();
    assertTable(List.of("7"));
  }

  @Test
  void aNewTableOfAChangedViewHasNoDoubt() {
    admitFrom("2027-01");
    expire(sell("2027-01", 1));
    sell("2027-01", 2);
    a.put("new", "{'view':'v','sql':{'dataSource':'jdbc/dwh','table':'u'}}");
    run(30);
    assertEquals(List.of("2"), database.sql("SELECT `n` FROM `u`"));
    assertEquals(List.of(), a.sinks.status("new").doubts());
  }

  /** Resumes the sink with a table that has no comparison, which earlier releases did not store. */
  private void upgrade() {
    database.sql("DELETE FROM `parley_sinks` WHERE target <> 't' AND epoch = 4");
    a.restart();
    pause(false);
  }

  private Entry sell(String month, int amount) {
    return sellAt(month + "-05T10:00:00Z", "sale-" + amount, amount);
  }

  private Entry sellAt(String time, String id, int amount) {
    Entry entry = a.node.append("sales", "k", id, "{'t':'%s','n':%s}".formatted(time, amount));
    run(6);
    return entry;
  }

  private void admitFrom(String month) {
    change(VIEW.formatted(0), month);
  }

  private void change(String definition, String month) {
    ViewDefinition next = ViewDefinition.parse(definition.replace('\'', '"'));
    a.node.define("v", Versions.changed(a.node.views.get("v").definition(), next, month).stored());
    run(6);
  }

  private void closePeriod(String month) {
    var closing = a.node.apps.statements().close(a.node.views.get("v"), month, true, true, "ann");
    for (int i = 0; i < 20 && !closing.isDone(); i++) {
      a.node.apps.statements().advance();
      run(4);
    }
    assertTrue(closing.getNow(null).statement().isSealed());
  }

  private void expire(Entry last) {
    a.node.local.write(
        batch ->
            batch.write(
                stamp ->
                    new ExpiryCell(stamp, "sales", EntryRef.of(last), null, last.timestamp())));
  }

  private void expireByHardLimit() {
    a.node.local.holdFor(a.node.apps.components().holds());
    a.limit(RetentionLimits.NONE, new RetentionLimits(1, 0, 0));
    network.clean();
    run(6);
  }

  private void pause(boolean paused) {
    a.node.write(a.sinks.pausing("dwh", paused));
    run(6);
  }

  private void assertTable(List<String> amounts, String... doubts) {
    run(30);
    assertEquals(amounts, database.sql("SELECT `n` FROM `t` ORDER BY 1"));
    assertEquals(
        List.of(doubts), a.sinks.status("dwh").doubts().stream().map(Warning::code).toList());
  }

  private void run(int seconds) {
    SinkNode.run(network, seconds, List.of(a));
  }
}
