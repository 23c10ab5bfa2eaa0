package io.parley.persistence.wipe;

import static io.parley.persistence.wipe.WipingNode.SECRETS;
import static io.parley.persistence.wipe.WipingNode.secret;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.node.state.Appended;
import io.parley.persistence.Address;
import io.parley.persistence.transaction.PostgresDatabase;
import io.parley.persistence.transaction.Statements;
import io.parley.postgres.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.FULL)
class PostgresWipeTest {
  @Test
  void theDocumentedScriptRemovesWhatAVacuumLeaves() throws Exception {
    try (PostgresServer server = PostgresServer.create();
        WipingNode node =
            new WipingNode(
                new Address(
                    server.url(server.createDatabase()), server.user(), server.password()))) {
      server.execute("alter system set wal_recycle = off");
      server.execute("select pg_reload_conf()");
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

      Files.readAllLines(Path.of("server-config/postgresql/wipe.sql")).stream()
          .filter(line -> line.endsWith(";"))
          .forEach(node.database::execute);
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
    }
  }
}
