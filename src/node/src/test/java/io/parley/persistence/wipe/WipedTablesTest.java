package io.parley.persistence.wipe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.persistence.Database;
import io.parley.persistence.transaction.Statements;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WipedTablesTest {
  /** The tables that hold nothing of users, with what they do hold. */
  private static final Map<String, String> FREE =
      Map.ofEntries(
          Map.entry("parley_changed_entry", "positions"),
          Map.entry("parley_expiry", "times"),
          Map.entry("parley_global_checkpoint", "the ids, roots and sizes of checkpoints"),
          Map.entry("parley_log_start", "hashes of headers"),
          Map.entry("parley_origin", "node ids, versions and digests"),
          Map.entry("parley_peer", "node ids and addresses"),
          Map.entry("parley_probe", "filler"),
          Map.entry("parley_pruning", "versions"),
          Map.entry("parley_schema_history", "the migrations"),
          Map.entry("parley_setting", "the node's settings"),
          Map.entry("parley_signing", "the nodes' keys and signed heads"),
          Map.entry("parley_stream_run", "positions"),
          Map.entry("parley_tile", "hashes of headers"),
          Map.entry("parley_unsized_entry", "positions"));

  @Test
  void everyTableIsWipedOrDeclaredFreeOfUsersData(@TempDir Path folder) throws IOException {
    Set<String> covered = new TreeSet<>(FREE.keySet());
    for (String statement : WipeScript.statements("wipe.sql")) {
      if (statement.startsWith("VACUUM FULL ")) {
        covered.addAll(List.of(statement.substring("VACUUM FULL ".length()).split("[,;\\s]+")));
      }
    }
    covered.remove("pg_statistic");
    String query =
        "select lower(table_name) from information_schema.tables where table_schema = 'PUBLIC'";
    try (Database database = Database.h2(folder)) {
      List<String> tables =
          database
              .store()
              .reads()
              .read("tables", em -> Statements.query(em, query, row -> row.getString(1)));
      assertEquals(
          new TreeSet<>(tables), covered, "add a new table to wipe.sql's VACUUM FULL, or to FREE");
    }
  }
}
