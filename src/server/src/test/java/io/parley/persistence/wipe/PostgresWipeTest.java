package io.parley.persistence.wipe;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.persistence.wipe.WipingNode.SECRETS;
import static io.parley.persistence.wipe.WipingNode.secret;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.node.state.Appended;
import io.parley.persistence.Address;
import io.parley.persistence.transaction.PostgresDatabase;
import io.parley.persistence.transaction.Statements;
import io.parley.postgres.PostgresServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tier.FULL)
class PostgresWipeTest {
  private PostgresServer server;

  @BeforeEach
  void start() throws Exception {
    server = PostgresServer.create();
    server.execute("alter system set wal_recycle = off");
    server.execute("select pg_reload_conf()");
  }

  @AfterEach
  void stop() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  /** The role and database of {@code parley.sql}. */
  private Address ordinaryRole() throws Exception {
    server.execute("create role manager login createdb createrole password 'secret'");
    Address manager = new Address(server.url("postgres"), "manager", "secret");
    WipeScript.run(manager, WipeScript.statements("parley.sql"));
    server.execute("alter role parley password 'secret'");
    return new Address(server.url("parley"), "parley", "secret");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noPlaceKeepsItsMarkerWithoutASuperuser(boolean mayCheckpoint) throws Exception {
    Address address = ordinaryRole();
    try (WipingNode node = new WipingNode(address)) {
      Hideouts places = new Hideouts(node);
      places.fill();
      places.assertAllIn(server.data().resolve("base"));
      if (!mayCheckpoint) {
        server.execute("revoke pg_checkpoint from parley");
      }
      Marks marks = new StoredMarks(node.store.reads(), node.transactions);
      FutureTask<Void> script =
          new FutureTask<>(
              () -> {
                WipeScript.run(address, WipeScript.statements("wipe.sql"));
                return null;
              });
      // As a dump would, which began before the erasure.
      try (Connection dump = node.database.connection();
          Statement reading = dump.createStatement()) {
        reading.execute("begin isolation level repeatable read; select 1");
        places.remove();
        node.minute();
        marks.put("script/due", 7);
        server.execute("alter role parley set statement_timeout = '500ms'");
        new Thread(script).start();
        eventually("the script's wait", () -> assertTrue(sleeps(node, "CALL%")));
        marks.put("script/due", 8);
        reading.execute("commit");
      }
      if (!mayCheckpoint) {
        eventually("the wait for a checkpoint", () -> assertTrue(sleeps(node, "DO%")));
        assertEquals(0, marks.get("script/done"));
        server.execute("checkpoint");
      }
      script.get();
      assertEquals(7, marks.get("script/done"));
      places.assertNoneIn(server.data());
    }
  }

  private static boolean sleeps(WipingNode node, String statement) {
    String query = "select pid from pg_stat_activity where wait_event = 'PgSleep' and query like ?";
    return !node.store
        .reads()
        .read("sessions", em -> Statements.query(em, query, row -> row.getInt(1), statement))
        .isEmpty();
  }

  @Test
  void aScriptThatLeavesBytesSaysSoAndFinishesNoErasure() throws Exception {
    Address address = ordinaryRole();
    try (WipingNode node = new WipingNode(address)) {
      Marks marks = new StoredMarks(node.store.reads(), node.transactions);
      marks.put("script/due", 7);
      List<String> script = WipeScript.statements("wipe.sql");
      List<String> unvacuumed = script.stream().filter(sql -> !sql.startsWith("VACUUM")).toList();
      assertFails("An earlier statement", address, unvacuumed);
      server.execute("alter role parley set wal_recycle = on");
      assertFails("wal_recycle", address, script);
      assertEquals(0, marks.get("script/done"));
      server.execute("alter role parley set parley.ignore_wal = on");
      WipeScript.run(address, script);
      assertEquals(7, marks.get("script/done"));
      server.execute("alter role parley reset parley.ignore_wal");
      WipeScript.run(
          new Address(address.url(), server.user(), server.password()),
          List.of("revoke execute on function pg_walfile_name, pg_control_checkpoint from public"));
      assertFails("parley.ignore_wal", address, script);
      server.execute("alter role parley set parley.ignore_wal = on");
      marks.put("script/due", 8);
      WipeScript.run(address, script);
      assertEquals(8, marks.get("script/done"));
    }
  }

  private static void assertFails(String cause, Address address, List<String> script) {
    String message =
        assertThrows(SQLException.class, () -> WipeScript.run(address, script)).getMessage();
    assertTrue(message.contains(cause), message);
  }

  @Test
  void theDocumentedScriptRemovesWhatAVacuumLeaves() throws Exception {
    Address address =
        new Address(server.url(server.createDatabase()), server.user(), server.password());
    try (WipingNode node = new WipingNode(address)) {
      node.fill();
      List<Appended> response = node.append("key", secret(9, 1));
      String hash =
          new String(
              node.store.answers().find("key").orElseThrow().request().bytes(), 0, 8, ISO_8859_1);
      node.database.execute("analyze");
      node.erase(SECRETS[1]);
      assertTrue(node.pending());
      node.minute();
      assertFalse(node.pending());
      node.database.execute("vacuum");
      node.database.execute("checkpoint");
      assertFalse(FileSearch.find(server.data().resolve("base"), SECRETS).isEmpty());
      assertFalse(FileSearch.find(server.data().resolve("pg_wal"), SECRETS).isEmpty());
      assertFalse(FileSearch.find(server.data(), hash).isEmpty());

      WipeScript.run(address, WipeScript.statements("wipe.sql"));
      assertEquals(List.of(), FileSearch.find(server.data(), SECRETS));
      assertEquals(List.of(), FileSearch.find(server.data(), hash));
      assertEquals(response, node.append("key", secret(9, 1)));
      assertEquals(160, node.bodies());

      node.database.execute("alter table parley_cell set (fillfactor = 90)");
      PostgresDatabase.tune(node.transactions, node.store.health());
      String query = "select relname from pg_class where reloptions::text like '%autovacuum%'";
      List<String> tuned =
          node.store
              .reads()
              .read("options", em -> Statements.query(em, query, row -> row.getString(1)));
      assertTrue(
          tuned.contains("parley_entry") && !tuned.contains("parley_cell"), tuned.toString());
      WipeScript.run(address, WipeScript.statements("wipe.sql"));
      String uncompressed =
          "select attname from pg_attribute where attstorage = 'e'"
              + " and attrelid = 'parley_entry_block'::regclass order by 1";
      assertEquals(
          List.of("bodies", "headers"),
          node.store
              .reads()
              .read("storage", em -> Statements.query(em, uncompressed, row -> row.getString(1))));
    }
  }
}
