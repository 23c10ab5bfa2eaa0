package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.internal.LossyDatabases;
import java.nio.file.Path;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossyDatabasesTest {
  @ParameterizedTest
  @CsvSource({
    "h2:mem:test;DB_CLOSE_DELAY=-1, true",
    "h2:mem:, true",
    "h2:., true",
    "h2:tcp://localhost:9092/mem:shop, true",
    "h2:memFS:shop, true",
    "h2:split:nioMemLZF:shop, true",
    "hsqldb:mem:shop, true",
    "derby:memory:shop;create=true, true",
    "derby://host:1527/memory:shop, true",
    "sqlite:, true",
    "sqlite::memory:, true",
    "sqlite:file:shop?mode=memory&cache=shared, true",
    "h2:./shop, false",
    "h2:file:/var/mem/shop, false",
    "h2:tcp://mem:9092/shop, false",
    "derby:/data/memory, false",
    "sqlite:memory.db, false",
    "postgresql://mem:5432/memory, false"
  })
  void theUrlTells(String url, boolean inMemory) {
    assertEquals(inMemory, LossyDatabases.isInMemory("jdbc:" + url));
  }

  @Test
  void aFileOfH2MustBeWrittenAtEachCommit(@TempDir Path folder) {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:file:" + folder.resolve("shop"));
    String message =
        assertThrows(IllegalStateException.class, () -> LossyDatabases.refuse(database))
            .getMessage();
    assertTrue(message.contains("Add ;WRITE_DELAY=0"), message);
    database.setURL(database.getURL() + ";WRITE_DELAY=0");
    LossyDatabases.refuse(database);
  }

  @Test
  void theRefusalNamesTheRemedyAndNoParameter() {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:refused;MODE=Legacy");
    String message =
        assertThrows(IllegalStateException.class, () -> LossyDatabases.refuse(database))
            .getMessage();
    assertTrue(message.contains("parley.client.data-source"), message);
    assertFalse(message.contains("Legacy"), message);
  }
}
