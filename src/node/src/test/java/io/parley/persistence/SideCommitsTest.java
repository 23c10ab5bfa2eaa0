package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.persistence.admin.StoredSettings;
import io.parley.persistence.admin.StoredUsers;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.StoreException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database loses only commits that did not go through the writer. */
class SideCommitsTest {
  @TempDir private Path folder;
  private Database database;
  private JpaStore store;
  private Transactions counted;

  @BeforeEach
  void open() {
    database = Database.h2(folder);
    Transactions plain = new LocalTransactions(database.factory());
    store = new JpaStore(database.factory(), plain);
    counted = store.counting(plain);
    store.load();
    removeUser();
    removeUser();
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void removeUser() {
    new StoredUsers(database.factory(), counted).remove("ann");
  }

  @ParameterizedTest
  @CsvSource({
    "true, update parley_setting set content = '1'",
    "false, update parley_setting set content = '1'",
    "false, delete from parley_setting"
  })
  void theWriterRecoversAndWarnsOnce(boolean idle, String loss) {
    database.execute(loss + " where name = 'commit.side'");
    assertThrows(StoreException.class, idle ? store::relieve : this::removeUser);
    assertThrows(StoreException.class, () -> store.probe(1));
    store.load();
    assertTrue(store.health().warnings().toString().contains("its own users"));

    removeUser();
    store.relieve();
    store.probe(1);
    store.load();
    assertEquals(1, store.health().losses());
  }

  @Test
  void neitherAFailedTransactionNorANewStoreIsALoss() {
    assertThrows(
        StoreException.class, () -> counted.write("fail", em -> em.createQuery("no query")));
    store.relieve();
    new JpaStore(database.factory(), counted).counting(new LocalTransactions(database.factory()));
    store.load();
    assertEquals(List.of(), store.health().warnings());
    assertEquals(Map.of(), new StoredSettings(database.factory(), counted).all());
  }
}
