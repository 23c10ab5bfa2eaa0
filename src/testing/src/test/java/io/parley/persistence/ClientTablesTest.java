package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.client.Codec;
import io.parley.client.DatabaseCursors;
import io.parley.client.Outbox;
import io.parley.client.Parley;
import io.parley.client.UnreliableNode;
import io.parley.postgres.SharedPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client creates its tables in both databases, and keeps those that exist. */
@ExtendWith(SharedPostgres.class)
class ClientTablesTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void missingTablesAreCreatedOnce(boolean postgres, @TempDir Path folder) throws Exception {
    try (Database database = postgres ? Database.postgres() : Database.h2(folder);
        UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = Parley.at(node.uri()).login("test", "test").connect()) {
      for (int run = 1; run <= 2; run++) {
        assertEquals("", new DatabaseCursors("billing", database.pool(), null).load());
        try (Outbox outbox = parley.log().outbox(database.pool());
            Connection connection = database.pool().getConnection();
            Statement statement = connection.createStatement()) {
          connection.setAutoCommit(false);
          outbox.append(connection, "order", Codec.text());
          connection.commit();
          try (ResultSet rows = statement.executeQuery("SELECT count(*) FROM parley_outbox")) {
            rows.next();
            assertEquals(run, rows.getInt(1));
          }
        }
      }
    }
  }
}
