package io.parley.app.sink.service.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.zaxxer.hikari.HikariDataSource;
import io.parley.persistence.Address;
import io.parley.persistence.Database;
import io.parley.postgres.SharedPostgres;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rows of an identity are found however the database sorts their ids. */
class CollationTest {
  private static final String ID = "0".repeat(31) + "a";
  private static final Set<String> OWN = Set.of(ID, ID + "a1", ID + "aa", ID + "9", ID + "c0");
  private static final String OTHER = "0".repeat(31) + "b";

  @ParameterizedTest
  @CsvSource({"OFF, true", "ENGLISH, true", "DANISH, false"})
  void onH2(String collation, boolean usesRanges) throws SQLException {
    try (HikariDataSource pool =
            Database.pool(new Address("jdbc:h2:mem:" + UUID.randomUUID(), "sa", ""));
        Session session = Session.open(pool, null)) {
      session.update("SET COLLATION " + collation);
      check(session, "", usesRanges);
    }
  }

  @Nested
  @ExtendWith(SharedPostgres.class)
  class OnPostgres {
    @ParameterizedTest
    @CsvSource({"C, true", "en-x-icu, true", "da-x-icu, false"})
    void withAColumnsCollation(String collation, boolean usesRanges) throws SQLException {
      try (HikariDataSource pool = Database.pool(Address.postgres());
          Session session = Session.open(pool, null)) {
        assumeFalse(
            session
                .query("SELECT 1 FROM pg_collation WHERE collname = ?", row -> 1, collation)
                .isEmpty(),
            "This PostgreSQL was built without ICU");
        check(session, "COLLATE " + Session.quoted(collation), usesRanges);
        session.update(Schema.indexOfIdBeginnings(session, "t"));
      }
    }
  }

  private static void check(Session session, String collate, boolean usesRanges)
      throws SQLException {
    session.update(
        "CREATE TABLE \"t\" (\"_id\" VARCHAR(128) %s PRIMARY KEY, \"_version\" BIGINT DEFAULT 0)"
            .formatted(collate));
    for (String id : OWN) {
      session.update("INSERT INTO \"t\" (\"_id\") VALUES (?)", id);
    }
    session.update("INSERT INTO \"t\" (\"_id\") VALUES (?)", OTHER);
    List<Column> columns = List.of(new Column(Rows.ID, Column.Type.NAME, Rows.Source::id));
    Table table = new Table(session, "t", columns, Schema.read(session, "t"));

    assertEquals(usesRanges, session.hasBinaryIds("t"));
    assertEquals(OWN, ids(table.withIdBeginning(ID)));
    assertEquals(OWN, ids(table.withIdsBeginning(List.of(ID))));
    table.deleteIfDetached(ID);
    assertEquals(Set.of(OTHER), ids(table.after("")));
  }

  private static Set<String> ids(List<Stored> rows) {
    return rows.stream().map(Stored::id).collect(Collectors.toSet());
  }
}
