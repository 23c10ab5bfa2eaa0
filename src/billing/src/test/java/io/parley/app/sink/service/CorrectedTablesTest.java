package io.parley.app.sink.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.sink.service.sql.TableReport;
import io.parley.app.view.Correction;
import io.parley.app.view.Versions;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.ViewNode;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import io.parley.persistence.Address;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.internal.IdWindow;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A view's table and a table of whole entries follow corrections, and a changed view. */
class CorrectedTablesTest {
  @Nested
  class OnH2 extends Cases {
    @Override
    Warehouse open() {
      return Warehouse.inMemory();
    }
  }

  @Nested
  @ExtendWith(SharedPostgres.class)
  class OnPostgres extends Cases {
    @Override
    Warehouse open() throws SQLException {
      return new Warehouse(Address.postgres());
    }
  }

  abstract static class Cases {
    private static final List<String> SINKS = List.of("dwh", "raw");
    private static final String VIEW =
        "{'streams':'sales','time':'/t','period':'month','filter':'n <> 7','values':{'n':{'sum':'/n'}}}";
    private static final String CHANGED =
        "{'streams':'sales','time':'/t','period':'month','filter':'n <> 3','computed':{'dear':'n * 10'},"
            + "'fields':{'day':'/t'},'values':{'n':{'sum':'dear'},'top':{'max':'/n'}}}";

    private LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
    private Path secrets;
    private Warehouse database;
    private SinkNode a;

    abstract Warehouse open() throws SQLException;

    @BeforeEach
    void start(@TempDir Path folder) throws SQLException {
      secrets = folder;
      database = open();
      a = new SinkNode("a", network, secrets, null, database.source);
      network.settle();
      a.node.define("v", VIEW);
      a.put("dwh", "{'view':'v','park':true,'sql':{'dataSource':'jdbc/dwh','table':'t'}}");
      a.put("raw", "{'streams':'sales','park':true,'sql':{'dataSource':'jdbc/dwh','table':'raw'}}");
      run();
    }

    @AfterEach
    void close() {
      database.close();
    }

    private void run() {
      SinkNode.run(network, 4, List.of(a));
    }

    private static String sale(int month, int amount) {
      return "{'t':'2027-0%s-05T10:00:00Z','n':%s}".formatted(month, amount);
    }

    private Entry sell(String id, int amount) {
      return a.node.append("sales", "k", id, sale(1, amount));
    }

    /** A null amount voids. The id of an event is remembered for ten seconds. */
    private Entry correct(Entry event, Integer amount) {
      Correction correction = Correction.of(event, new IdWindow(10_000_000, Map.of()));
      return a.node.correct(correction, event, "k", amount == null ? null : sale(1, amount));
    }

    private void erase(Entry entry) {
      a.node.write(
          a.node.data.retention().erasing(entry.origin(), entry.sequence(), "asked", null, null));
    }

    private void expireUpTo(Entry last) {
      a.node.local.write(
          batch -> batch.write(stamp -> new ExpiryCell(stamp, "sales", EntryRef.of(last), null)));
    }

    private void pause(boolean paused) {
      SINKS.forEach(sink -> a.node.write(a.sinks.pausing(sink, paused)));
    }

    private List<Integer> amounts() {
      return database.sql("SELECT `n` FROM `t` ORDER BY 1").stream().map(Integer::valueOf).toList();
    }

    private void assertViewsTable(Integer... amounts) {
      run();
      assertEquals(List.of(amounts), amounts(), a.sinks.warnings().toString());
      TableReport report = a.sinks.check("dwh").join();
      assertTrue(report.agrees() && report.pending() == 0, report.toString());
    }

    /** Both now and after a rewind. */
    private void assertTables(Integer... amounts) {
      for (int i = 0; i < 2; i++) {
        assertViewsTable(amounts);
        assertEquals(
            List.of(amounts),
            database.sql("SELECT `payload` FROM `raw`").stream()
                .map(json -> Integer.valueOf(json.replaceAll(".*:|}", "")))
                .sorted()
                .toList());
        SINKS.forEach(a::rewind);
      }
      run();
    }

    @Test
    void theLastCorrectionTakesTheEventsPlace() {
      Entry named = sell("1", 1);
      Entry plain = sell(null, 2);
      sell("3", 3);
      run();
      pause(true);
      correct(named, 10);
      correct(plain, null);
      correct(sell(null, 4), 40);
      assertTrue(a.sinks.check("dwh").join().agrees());
      pause(false);
      assertTables(3, 10, 40);
      assertEquals(
          List.of("1 application/json corrector:ann"),
          database.sql(
              "SELECT `id`, `media_type`, `writer` FROM `raw` WHERE `payload` LIKE '%:10}'"));

      correct(named, null);
      correct(plain, 20);
      correct(plain, 21);
      sell("1", 1);
      assertTables(3, 21, 40);
    }

    @Test
    void equalRivalsLeaveOneRow() {
      Entry event = sell("1", 1);
      correct(event, 10);
      correct(event, 10);
      assertTables(10);
      correct(event, 11);
      run();
      correct(event, 10);
      assertTables(10);
    }

    @Test
    void theRowsOfExpiredEntriesGoButNotThoseOfAReusedId() {
      Entry named = sell("1", 1);
      Entry plain = sell(null, 2);
      a.node
          .data
          .wholeLog()
          .local()
          .identities()
          .policy()
          .retain(Duration.ofSeconds(10), VersionVector.EMPTY, VersionVector.EMPTY);
      run();
      network.advanceTo(network.time() + 11_000_000);
      Entry reused = a.node.append("sales", "k", "1", sale(2, 5));
      run();
      expireUpTo(reused);
      correct(named, 10);
      Entry last = correct(plain, 20);
      assertTables(5, 10, 20);

      expireUpTo(last);
      network.advanceTo(network.time() + 11_000_000);
      sell("1", 1);
      correct(plain, null);
      assertTables(5, 10);
    }

    @Test
    void aCorrectionThatNamesNoPlaceFindsAnExpiredRow() {
      Entry event = sell("1", 1);
      run();
      expireUpTo(event);
      Correction its = Correction.of(event, IdWindow.EMPTY);
      a.node.correct(
          new Correction(
              its.subject(),
              null,
              its.content(),
              its.node(),
              its.origin(),
              its.appended(),
              0,
              true),
          event,
          "k",
          sale(1, 10));
      assertTables(10);
    }

    @Test
    void anErasedReplacementStillVoids() {
      Entry one = sell("1", 1);
      Entry other = sell(null, 2);
      Entry written = correct(one, 10);
      run();
      pause(true);
      erase(written);
      erase(correct(other, 20));
      pause(false);
      assertTables();
    }

    @Test
    void aParkedReplacementVoidsAndAParkedEventStaysVoided() {
      database.sql("ALTER TABLE `t` ADD CONSTRAINT picky CHECK (`n` <> 13)");
      database.sql("ALTER TABLE `raw` ADD CONSTRAINT fussy CHECK (`payload` NOT LIKE '%:13}')");
      Entry event = sell("1", 1);
      Entry refused = sell(null, 13);
      run();
      correct(event, 13);
      correct(refused, 2);
      assertViewsTable(2);
      database.sql("ALTER TABLE `t` DROP CONSTRAINT picky");
      database.sql("ALTER TABLE `raw` DROP CONSTRAINT fussy");
      SINKS.forEach(sink -> a.settleParked(sink, false));
      assertTables(2, 13);
    }

    @Test
    void theEventsComeBackIfARestoreLosesTheirCorrections() {
      Entry named = sell("1", 1);
      Entry plain = sell(null, 2);
      Entry twice = sell("3", 3);
      correct(twice, 30);
      run();
      List<Changes> dump = List.copyOf(a.node.history);
      correct(named, null);
      correct(plain, 20);
      correct(twice, 31);
      assertViewsTable(20, 31);
      network = new LocalNetwork(network.time() + 60_000_000, 2);
      a =
          new SinkNode(
              ViewNode.restored("a", network, dump), network, secrets, null, database.source);
      network.settle();
      assertTables(1, 2, 30);
      assertEquals(List.of(), a.sinks.warnings());
    }

    private void closeJanuary() {
      var closing =
          a.node.apps.statements().close(a.node.views.get("v"), "2027-01", true, true, "ann");
      for (int i = 0; i < 20 && !closing.isDone(); i++) {
        a.node.apps.statements().advance();
        run();
      }
      assertTrue(closing.getNow(null).statement().isSealed());
    }

    @Test
    void aBilledRowStaysIfItsCorrectionCannotBeCredited() {
      Entry replaced = sell("1", 91);
      Entry voided = sell("2", 92);
      Entry unreadable = sell("3", 93);
      closeJanuary();
      expireUpTo(unreadable);
      correct(replaced, 19);
      correct(voided, null);
      Entry last =
          a.node.correct(
              Correction.of(unreadable, IdWindow.EMPTY), unreadable, "k", "{'t':'noon','n':1}");
      assertViewsTable(91, 92, 93);
      assertEquals(2, a.node.views.get("v").status(stream -> true).counts().conflicts());
      expireUpTo(last);
      a.rewind("dwh");
      assertViewsTable(91, 92, 93);
    }

    @Test
    void aReplacementLosesItsRowWhenTheCreditIsLost() {
      Entry billed = sell("1", 91);
      closeJanuary();
      correct(billed, 19);
      assertViewsTable(19);
      expireUpTo(billed);
      run();
      assertViewsTable();
    }

    @Test
    void aRowThatExpiresBeforeItsNewPriceIsReported() {
      Entry sale = a.node.append("sales", "k", "1", sale(2, 2));
      run();
      pause(true);
      changeFromFebruary();
      expireUpTo(sale);
      pause(false);
      assertViewsTable(2);
      assertTrue(a.sinks.status("dwh").overrun() > 0);
    }

    @Test
    void aNewPriceReachesManyRowsAndParksOneThatIsRefused() {
      database.sql("ALTER TABLE `t` ADD CONSTRAINT picky CHECK (`n` <> 130)");
      a.node.write(a.sinks.deleting("raw"));
      a.node.append("sales", "k", "refused", sale(2, 13));
      for (int i = 0; i < 1100; i++) {
        a.node.append("sales", "k", "id" + i, sale(2, 1));
      }
      run();
      changeFromFebruary();
      run();
      String counts = "SELECT `n`, COUNT(*) FROM `t` GROUP BY `n` ORDER BY 1";
      assertEquals(List.of("10 1100", "13 1"), database.sql(counts));
      assertEquals(1, a.parked("dwh").size());
      database.sql("ALTER TABLE `t` DROP CONSTRAINT picky");
      a.settleParked("dwh", false);
      run();
      assertEquals(List.of("10 1100", "130 1"), database.sql(counts));
    }

    private void changeFromFebruary() {
      ViewDefinition next = ViewDefinition.parse(CHANGED.replace('\'', '"'));
      a.node.define(
          "v", Versions.changed(a.node.views.get("v").definition(), next, "2027-02").stored());
    }

    @Test
    void aViewThatChangesFromAPeriodOnKeepsItsTable() {
      for (int month : List.of(2, 1)) {
        for (int amount : List.of(2, 3, 7)) {
          a.node.append(
              "sales", "k", amount == 2 ? null : month + "-" + amount, sale(month, amount));
        }
      }
      assertViewsTable(2, 2, 3, 3);
      database.sql("ALTER TABLE `t` ADD invoiced BOOLEAN DEFAULT FALSE");
      database.sql("UPDATE `t` SET invoiced = TRUE");
      a.rewind("dwh", "now");
      run();
      changeFromFebruary();
      a.node.append("sales", "k", "late", sale(1, 4));
      assertViewsTable(2, 3, 4, 20, 70);
      assertEquals(
          List.of("2 null true", "3 null true", "4 null false", "20 2 true", "70 7 false"),
          database.sql("SELECT `n`, `top`, invoiced FROM `t` ORDER BY 1"));
      assertEquals(List.of(), a.sinks.warnings());

      a.node.write(a.sinks.deleting("dwh"));
      a.put("dwh", "{'view':'v','park':true,'sql':{'dataSource':'jdbc/dwh','table':'t'}}");
      a.node.append("sales", "k", "next", sale(2, 5));
      assertViewsTable(2, 3, 4, 20, 50, 70);
    }

    @Test
    void aSinkThatMayNotAddColumnsNamesTheStatements() {
      a.node.append("sales", "k", "1", sale(2, 2));
      run();
      database.refused = "ALTER TABLE";
      changeFromFebruary();
      run();
      String error = a.sinks.status("dwh").failure().message();
      assertTrue(error.contains("ADD COLUMN IF NOT EXISTS \"day\" VARCHAR;"), error);
      database.sql(error.replaceAll("(?s).*Run (.*); because.*", "$1"));
      SinkNode.run(network, 10, List.of(a));
      assertViewsTable(20);
    }
  }
}
