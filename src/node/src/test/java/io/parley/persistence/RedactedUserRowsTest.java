package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.merkle.SetHash;
import io.parley.persistence.schema.Migration;
import io.parley.replica.Replicas;
import io.parley.replica.UserCell;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedactedUserRowsTest {
  @TempDir private Path folder;

  private static UserCell write(RepairingNode node) {
    Replicas.write(
        node.replica, batch -> batch.write(stamp -> new UserCell(stamp, "ann", "hash", List.of())));
    return node.store.only(UserCell.KIND, "ann").orElseThrow();
  }

  @Test
  void aFetchedPasswordSurvivesARestart() throws SQLException {
    try (Database first = Database.h2(folder.resolve("a"));
        Database second = Database.h2(folder.resolve("b"))) {
      RepairingNode a = new RepairingNode("a", first);
      RepairingNode b = new RepairingNode("b", second);
      UserCell ann = write(a);
      Replicas.write(b.replica, batch -> Replicas.applyRedacted(batch, a.store, a.replica.state()));
      assertEquals(List.of(ann.redacted()), b.store.all(UserCell.KIND));
      for (int i = 0; i < 20; i++) {
        b.repairs.tick();
        while (!b.outbox.isEmpty()) {
          a.receive(b.outbox.remove());
        }
        while (!a.outbox.isEmpty()) {
          b.receive(a.outbox.remove());
        }
      }
      b.start();
      b.scrub();
      assertEquals(List.of(ann), b.store.all(UserCell.KIND));
      assertEquals(List.of(), b.rows.takeSuspects());
    }
  }

  @Test
  void theMigrationRehashesUsersAndCanRunAgain() throws SQLException {
    try (Database database = Database.h2(folder)) {
      RepairingNode node = new RepairingNode("a", database);
      UserCell ann = write(node);
      node.start();
      try (var connection = database.connection();
          var update = connection.prepareStatement("update parley_origin set set_hash = ?")) {
        update.setBytes(1, SetHash.empty().add(ann.unredactedCanonical()).encode());
        assertEquals(1, update.executeUpdate());
      }
      for (int run = 0; run < 2; run++) {
        database.execute(
            "delete from \"" + Migration.TABLE + "\" where cast(\"version\" as int) >= 19");
        Migration.run(database.pool());
        node.start();
        assertEquals(
            SetHash.empty().add(ann.canonical()), node.replica.state().of(ann.origin()).cells());
      }
    }
  }
}
