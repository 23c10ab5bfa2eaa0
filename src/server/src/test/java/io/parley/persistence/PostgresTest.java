package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Tier;
import io.parley.postgres.PostgresServer;
import io.parley.postgres.SharedPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the H2 tests on PostgreSQL too. */
@ExtendWith(SharedPostgres.class)
class PostgresTest {

  @Nested
  class Store extends StoreContract {
    @Override
    Database create() throws SQLException {
      return Database.postgres();
    }
  }

  @Nested
  class Cache extends CellCacheTest {
    @Override
    Database create() throws SQLException {
      return Database.postgres();
    }

    /** PostgreSQL has each commit on its disk. */
    @Override
    void crash(Database running) {}
  }

  @Nested
  class Lanes extends LanesTest {
    @Override
    Database create() throws SQLException {
      return Database.postgres();
    }

    @Override
    void crash(Database running) {}
  }

  @Nested
  class ChunkStore extends JpaChunkStoreContract {
    @Override
    Database database() throws SQLException {
      return Database.postgres();
    }
  }

  @Nested
  @Tag(Tier.FULL)
  class Log extends LogReaderTest {
    @Override
    Database create() throws SQLException {
      return Database.postgres();
    }
  }

  @Nested
  class State extends NamedCellReaderTest {
    @Override
    Database create() throws SQLException {
      return Database.postgres();
    }
  }

  @Nested
  @Tag(Tier.FULL)
  class Killed extends KillTest {
    @Override
    Address address() throws SQLException {
      return Address.postgres();
    }
  }

  @Nested
  class Migrated extends MigrationTest {
    @Override
    Address address() throws SQLException {
      return Address.postgres();
    }
  }

  @Nested
  @Tag(Tier.FULL)
  class SuffixRemoval extends SuffixRemovalTest {
    @Override
    Database create(Path folder) throws SQLException {
      return Database.postgres();
    }
  }

  @Nested
  @Tag(Tier.FULL)
  class Blocks extends BlockStoreTest {
    @Override
    Database create(Path folder) throws SQLException {
      return Database.postgres();
    }
  }

  @Nested
  @Tag(Tier.FULL)
  class Pruned extends PrunedStoreTest {
    @Override
    Address address() throws SQLException {
      return Address.postgres();
    }
  }

  @Nested
  @Tag(Tier.FULL)
  class Lookup extends LookupTest {
    @Override
    Address address() throws SQLException {
      return Address.postgres();
    }
  }

  @Nested
  class CutIdentities extends CutIdentitiesTest {
    @Override
    Address address() throws SQLException {
      return Address.postgres();
    }
  }

  @Nested
  class Expiring extends ExpiringCellsTest {
    @Override
    Database create() throws SQLException {
      return Database.postgres();
    }
  }

  @Nested
  @Tag(Tier.FULL)
  class Index extends LogIndexTest {
    @Override
    Address address() throws SQLException {
      return Address.postgres();
    }
  }

  @Nested
  class Elements extends StoredElementsTest {
    @Override
    Database create() throws SQLException {
      return Database.postgres();
    }
  }

  @Nested
  class ElementsInALanguage extends StoredElementsTest {
    @Override
    Database create() throws SQLException {
      PostgresServer server = SharedPostgres.server();
      String name = "english" + UUID.randomUUID().toString().replace("-", "");
      server.execute(
          "create database %s template template0 encoding 'UTF8' locale_provider icu icu_locale 'en-u-ka-shifted'"
              .formatted(name));
      return Database.at(new Address(server.url(name), server.user(), server.password()));
    }

    @Test
    void anIndexGivesTheElementsInTheOrderOfTheirBytes() throws SQLException {
      try (Connection connection = database.connection();
          Statement statement = connection.createStatement()) {
        statement.execute("set enable_sort = off");
        try (ResultSet plan =
            statement.executeQuery(
                "explain (format json) select name from parley_cell where kind = 37"
                    + " and name collate \"C\" >= 'a' order by kind, name collate \"C\"")) {
          assertTrue(plan.next());
          assertTrue(plan.getString(1).contains("parley_cell_element"), plan.getString(1));
        }
      }
    }
  }
}
