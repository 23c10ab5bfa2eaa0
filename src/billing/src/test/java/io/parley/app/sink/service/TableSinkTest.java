package io.parley.app.sink.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.sink.Doubts;
import io.parley.app.sink.Message;
import io.parley.app.sink.SinkDefinition;
import io.parley.app.sink.Target;
import io.parley.app.sink.TargetException;
import io.parley.app.sink.service.sql.SqlTarget;
import io.parley.app.view.SampleCopy;
import io.parley.app.view.index.RemovalSet;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import io.parley.node.error.MergeConflictException;
import io.parley.node.writer.Write;
import io.parley.persistence.Address;
import io.parley.postgres.SharedPostgres;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.NewEntry;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.history.MovedRange;
import io.parley.replica.internal.history.MovedRanges;
import io.parley.retention.StreamPolicy;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

class TableSinkTest {
  @Nested
  class OnH2 extends Cases {
    @Override
    Warehouse open() {
      return Warehouse.inMemory();
    }

    @Test
    void anotherDatabaseIsRefusedByName() {
      database.product = "MySQL";
      a.put(SINK, ENTRIES);
      assertEquals(
          "Data source \"jdbc/dwh\" is a database of MySQL, but a sink needs PostgreSQL or H2",
          a.sinks.test(SINK).join().message());
    }
  }

  @Nested
  @ExtendWith(SharedPostgres.class)
  class OnPostgres extends Cases {
    @Override
    Warehouse open() throws SQLException {
      return new Warehouse(Address.postgres());
    }

    @Test
    void aRowThatViolatesADeferredConstraintIsParked() {
      a.put(SINK, ENTRIES);
      run(3);
      database.sql("CREATE TABLE known (name VARCHAR PRIMARY KEY); INSERT INTO known VALUES ('k')");
      database.sql("ALTER TABLE t ADD FOREIGN KEY (key) REFERENCES known INITIALLY DEFERRED");
      a.node.append("use", "k", null, "1");
      a.node.append("use", "unknown", null, "2");
      a.node.append("use", "k", null, "3");
      run(3);
      assertEquals(List.of("1", "3"), payloads());
      assertTrue(a.parked(SINK).get(0).error().contains("foreign key"));
    }

    @Test
    void anEntryThatStopsTheSinkIsNamedAndCanBeSetAside() {
      a.put(SINK, ENTRIES);
      run(3);
      database.sql(
          "CREATE FUNCTION picky() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
              + " IF NEW.payload = '4' THEN RAISE insufficient_privilege; END IF; RETURN NEW; END $$;"
              + " CREATE TRIGGER picky BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION picky()");
      List<Entry> all =
          Stream.of("1", "2", "3", "4", "5").map(n -> a.node.append("use", "k", null, n)).toList();
      run(8);
      EntryRef fourth = EntryRef.of(all.get(3));
      assertEquals(fourth, a.sinks.status(SINK).blocker().orElseThrow().ref());
      assertThrows(
          MergeConflictException.class,
          () -> a.node.write(a.sinks.settingAside(SINK, EntryRef.of(all.get(4)))));

      a.node.write(a.sinks.settingAside(SINK, fourth));
      run(3);
      assertEquals(List.of("1", "2", "3", "5"), payloads());
      assertEquals(fourth, a.parked(SINK).get(0).ref());
      assertEquals(SinkStatus.State.RUNNING, a.sinks.status(SINK).state());

      database.sql("DROP TRIGGER picky ON t");
      a.settleParked(SINK, false);
      run(3);
      assertEquals(List.of("1", "2", "3", "4", "5"), payloads());
    }

    @Test
    void aNulIsReplacedAndStopsNobody() {
      a.node.define("v", VIEW);
      a.put(SINK, ROWS);
      for (int i = 0; i < 257; i++) {
        use("id" + i, "'x\\u0000'", "1");
      }
      use(null, "'y'", "1");
      run(5);
      assertEquals(List.of(), a.parked(SINK));
      assertEquals(List.of("258"), database.sql("SELECT count(*) FROM t"));
      assertEquals(
          List.of("257"), database.sql("SELECT count(*) FROM t WHERE t::text LIKE '%x\uFFFD%'"));
      assertTrue(a.sinks.check(SINK).join().agrees());
    }

    @Test
    void aNegativeScaleRoundsNothing() {
      a.node.define("v", VIEW);
      a.put(SINK, ROWS);
      run(3);
      database.sql("ALTER TABLE t ALTER `Sum` TYPE NUMERIC(9,-2)");
      Stream.of("0", "1200", "1250", "0.5").forEach(amount -> use(null, "'x'", amount));
      run(3);
      assertEquals(List.of("0", "1200"), database.sql("SELECT `Sum` FROM t ORDER BY 1"));
      assertEquals(2, a.parked(SINK).size());
    }

    @Test
    void aTableThatIsPartitionedByTimeHasEachEntryOnce() {
      a.put(SINK, ENTRIES);
      run(3);
      database.sql(
          "ALTER TABLE t RENAME TO model;"
              + " CREATE TABLE t (LIKE model, PRIMARY KEY (_id, time)) PARTITION BY RANGE (time);"
              + " CREATE TABLE rest PARTITION OF t DEFAULT");
      a.node.append("use", "k", "one", "1");
      a.node.append("use", "ann", null, "2");
      run(3);
      network.advanceTo(network.time() + TimeUnit.DAYS.toMicros(400));
      a.node.append("use", "k", "one", "1");
      run(3);
      a.rewind(SINK);
      run(3);
      assertEquals(List.of("1", "2"), payloads());
      a.node.erase("ann");
      run(3);
      assertEquals(List.of("1"), payloads());
    }

    @Test
    void aJsonbColumnTakesJsonAndParksTheRest() {
      a.put(SINK, ENTRIES);
      run(3);
      database.sql("ALTER TABLE t ALTER payload TYPE jsonb USING payload::jsonb");
      a.node.append("use", "k", null, "{'n':1}");
      a.node.append("use", "k", null, "{");
      run(3);
      assertEquals(List.of("1"), database.sql("SELECT payload->>'n' FROM t"));
      assertEquals(1, a.parked(SINK).size());
    }
  }

  abstract static class Cases {
    static final String SINK = "dwh";
    static final String ENTRIES =
        "{'streams':['use','locked'],'park':true,'sql':{'dataSource':'jdbc/dwh','table':'t'}}";
    static final String ROWS =
        "{'view':'v','park':true,'sql':{'dataSource':'jdbc/dwh','table':'t'}}";
    static final String VIEW =
        "{'streams':'use','where':{'/ok':true},'time':'/t','fields':{'select':'/m'},"
            + "'values':{'calls':{'count':true},'Sum':{'sum':'/n'}}}";

    final LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
    Warehouse database;
    SinkNode a;

    abstract Warehouse open() throws SQLException;

    @BeforeEach
    void start(@TempDir Path secrets) throws SQLException {
      database = open();
      a = new SinkNode("a", network, secrets, null, database.source);
      network.settle();
    }

    @AfterEach
    void close() {
      database.close();
    }

    void run(int seconds) {
      SinkNode.run(network, seconds, List.of(a));
    }

    List<String> payloads() {
      return database.sql("SELECT `payload` FROM `t` ORDER BY `payload`");
    }

    @Test
    void byDefaultNothingOvertakesARefusedRow() {
      a.put(SINK, ENTRIES.replace("'park':true,", ""));
      run(2);
      database.sql("ALTER TABLE `t` ADD CONSTRAINT `c` CHECK (`payload` <> '777')");
      List.of("1", "777", "8").forEach(payload -> a.node.append("use", "k", null, payload));
      run(10);
      assertEquals(List.of("1"), payloads());
      assertEquals(List.of(), a.parked(SINK));
      String message = a.sinks.status(SINK).failure().message();
      assertTrue(message.contains("SQL state 23") && !message.contains("777"), message);

      database.sql("ALTER TABLE `t` DROP CONSTRAINT `c`");
      run(20);
      assertEquals(List.of("1", "777", "8"), payloads());
    }

    Entry use(String id, String model, String amount) {
      return a.node.append(
          "use",
          "acme",
          id,
          "{'ok':true,'t':'2027-01-05T10:00:00.123456Z','m':%s,'n':'%s'}".formatted(model, amount));
    }

    private String error() {
      return a.sinks.status(SINK).failure().message();
    }

    @Test
    void entriesArriveWholeInATableWithAnyName() {
      a.put(SINK, ENTRIES.replace("'t'", "'a_%\\\"; #?--'"));
      a.node.append("use", "o'neil", "1", "{'a':'ü'}");
      a.node.write(
          new Write<>(
              batch ->
                  batch.append(
                      new NewEntry("use", "a/b", new byte[] {0, -1}, EntryAttributes.NONE)),
              0));
      run(3);
      assertEquals(
          List.of(
              "use o'neil 1 application/json {\"a\":\"ü\"} null", "use null null a/b null 00ff"),
          database.sql(
              "SELECT `stream`, `key`, `id`, `media_type`, `payload`, `payload_bytes` FROM `a_%``; #?--` ORDER BY `sequence`"));
    }

    @Test
    void theNextSenderWaitsForWritesThatOnlyTheTableHasAndDoublesNone(@TempDir Path secrets) {
      SinkNode b = new SinkNode("b", network, secrets, null, database.source);
      network.settle();
      a.put(SINK, ENTRIES);
      run(3);
      network.cutOff("a");
      a.node.append("use", "k", "first", "1");
      run(3);
      assertEquals(List.of("1"), payloads());

      b.node.append("use", "k", "first", "1");
      b.node.append("use", "k", "second", "2");
      SinkNode.run(network, 60, List.of(b));
      assertEquals(List.of("1"), payloads());
      assertEquals(2, b.sinks.status(SINK).lag().entries());

      network.reconnect("a");
      a.node.append("use", "k", "third", "3");
      SinkNode.run(network, 30, List.of(a, b));
      assertEquals(List.of("1", "2", "3"), payloads());
    }

    @Test
    void aRowNamesTheSiteOfACopy() {
      a.node.define("v", VIEW);
      a.put(SINK, ROWS);
      a.put("all", ENTRIES.replace("'t'", "'e'"));
      byte[] json = use("1", "'x'", "1").payload();
      NewEntry copy =
          new NewEntry("use", "application/json", json, SampleCopy.from("berlin", null));
      a.node.write(new Write<>(batch -> batch.append(copy), 0));
      run(3);
      assertEquals(
          List.of("null", "berlin"), database.sql("SELECT `site` FROM `t` ORDER BY `sequence`"));
      assertEquals(
          List.of("null", "berlin"), database.sql("SELECT `site` FROM `e` ORDER BY `sequence`"));
      assertEquals(
          List.of("berlin"),
          database.sql(
              "SELECT `site` FROM `e` WHERE `time` = TIMESTAMP WITH TIME ZONE '2020-01-05 10:00:00+00:00'"));
    }

    @Test
    void aViewsRowsAreTypedAndAddUpToItsTotals() {
      a.node.define("v", VIEW);
      a.put(SINK, ROWS);
      use("1", "'x'", "12345678901234567890.000000001");
      use("1", "'x'", "5");
      use("2", "['y','z']", "0.5");
      use("3", "'x'", "1,5");
      a.node.append("use", "acme", null, "{'ok':false}");
      run(3);
      use("2", "'x'", "7");
      run(3);
      assertEquals(
          List.of("x 1 12345678901234567890.000000001", "[\"y\",\"z\"] 1 0.5"),
          database.sql(
              "SELECT `select`, `calls`, `Sum` FROM `t` WHERE `time` = TIMESTAMP WITH TIME ZONE '2027-01-05 11:00:00.123456+01:00' ORDER BY `sequence`"));
      assertEquals(0, a.sinks.status(SINK).lag().entries());

      a.node.define("v", VIEW.replace("/m", "/other"));
      run(3);
      assertEquals(SinkStatus.State.FAILING, a.sinks.status(SINK).state());
      a.node.write(a.sinks.deleting(SINK));
      a.put(SINK, ROWS);
      run(3);
      assertTrue(error().contains("has rows of another definition"), error());
    }

    @Test
    void aTableThatDoesNotFitIsNamedColumnByColumn() {
      database.sql("CREATE TABLE `t` (`time` DATE, `Sum` REAL, `own` INTEGER NOT NULL)");
      a.node.define("v", VIEW);
      a.put(SINK, ROWS);
      run(3);
      for (String part :
          List.of(
              "column \"time\" is",
              "column \"Sum\" is",
              "\"own\" is NOT NULL",
              "\"calls\" BIGINT",
              "primary key")) {
        assertTrue(error().contains(part), error());
      }
      assertEquals(error(), a.sinks.test(SINK).join().message());
    }

    @Test
    void aValueThatAColumnWouldRoundOrRefusesIsParked() {
      a.node.define("v", VIEW);
      a.put(SINK, ROWS);
      run(3);
      assertTrue(a.sinks.test(SINK).join().ok());
      database.sql("ALTER TABLE `t` ALTER COLUMN `Sum` SET DATA TYPE NUMERIC(4,2)");
      Stream.of("1.50", "1.505", "2", "100").forEach(amount -> use(null, "'x'", amount));
      run(3);
      assertEquals(List.of("1.5", "2"), database.sql("SELECT `Sum` FROM `t` ORDER BY 1"));
      assertEquals(2, a.parked(SINK).size());
      assertTrue(a.parked(SINK).get(0).error().contains("would round 1.505"));
    }

    @Test
    void aLostResponseARewindAndADroppedTableLeaveEachEntryOnce() {
      a.put(SINK, ENTRIES);
      run(3);
      a.node.append("use", "k", null, "1");
      a.node.append("use", "k", "two", "2");
      database.fault =
          point -> {
            if (point.equals("committed")) {
              throw new SQLException("The connection has broken");
            }
          };
      run(1);
      database.fault = point -> {};
      database.sql("DELETE FROM `t` WHERE `payload` = '1'");
      run(10);
      assertEquals(List.of("2"), payloads(), "the cursor alone prevents a repeat");
      a.rewind(SINK);
      run(3);
      assertEquals(List.of("1", "2"), payloads());
      database.sql("DROP TABLE `t`");
      run(10);
      assertEquals(List.of("1", "2"), payloads());

      assertFalse(refusedDeletion().contains("erased entries"));
      a.node.write(a.sinks.deleting(SINK));
      a.put("other", ENTRIES);
      assertTrue(a.sinks.test("other").join().message().contains("Use that name"));
    }

    private String refusedDeletion() {
      return a.sinks.deletionLosses(SINK).get(0);
    }

    @Test
    void anErasureWaitsForTheTableAlsoWhilePausedAndIsRepeatedAfterARestore() {
      a.put(SINK, ENTRIES);
      a.node.write(
          new Write<>(
              batch -> {
                new StreamPolicy("locked", RetentionLimits.NONE, RetentionLimits.NONE, false)
                    .write(batch);
                return true;
              },
              0));
      a.node.append("use", "ann", null, "1");
      a.node.append("locked", "ann", null, "2");
      Entry third = a.node.append("use", "bob", null, "3");
      a.node.append("use", "bob", null, "4");
      run(3);
      database.sql("CREATE TABLE old_t AS SELECT * FROM `t`");
      database.sql("CREATE TABLE old_sinks AS SELECT * FROM `parley_sinks`");
      a.node.write(a.sinks.pausing(SINK, true));
      database.fault =
          point -> {
            throw new SQLException("The database is down");
          };
      a.node.erase("ann");
      a.node.write(
          a.node.data.retention().erasing(third.origin(), third.sequence(), "asked", null, null));
      a.node.append("use", "ann", null, "5");
      run(10);
      assertFalse(a.hasErased());
      assertTrue(a.sinks.warnings().get(0).contains("The database is down"));
      assertTrue(refusedDeletion().contains("erased entries"));

      database.fault = point -> {};
      run(6);
      assertTrue(a.hasErased());
      assertEquals(List.of("2", "4"), payloads());

      database.sql("DELETE FROM `t`; INSERT INTO `t` SELECT * FROM old_t");
      database.sql(
          "DELETE FROM `parley_sinks`; INSERT INTO `parley_sinks` SELECT * FROM old_sinks");
      a.node.write(a.sinks.pausing(SINK, false));
      run(3);
      assertEquals(List.of("2", "4", "5"), payloads());
    }

    @Test
    void theRowsOfAForksGivenUpSideAreRemovedAndItsVersionsAreReadAgain() throws TargetException {
      Entry common = a.node.append("use", "k", null, "1");
      Entry givenUp = a.node.append("use", "k", null, "2");
      Target target =
          new SqlTarget(
              SINK,
              new SinkDefinition.Sql("jdbc/dwh", null, "t"),
              null,
              name -> database.source,
              a.parts.log(null));
      Target.History history = new Target.History(1, 0, VersionVector.EMPTY, Doubts.NONE, () -> {});
      Target.Past before = new Target.Past(MovedRanges.NONE, RemovalSet.Erasures.NONE);
      target.open(history, VersionVector.EMPTY, before);
      VersionVector read = a.node.state().version();
      target.send(List.of(new Message(common, false), new Message(givenUp, false)), read, before);

      MovedRange range =
          new MovedRange(
              common.origin(), common.version(), common.version(), givenUp.version(), 0, false);
      MovedRanges moved =
          new MovedRanges(List.of(new MovedRanges.Recorded(new Origin("a", 7), range)));
      assertEquals(
          moved.correct(read),
          target.open(history, read, new Target.Past(moved, before.erasures())));
      assertEquals(List.of("1", "2"), payloads(), "a copy may yet take the row over");
      target.caughtUp();
      assertEquals(List.of("1"), payloads());
    }
  }
}
