package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.persistence.log.StoredEntries;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ErasureCell;
import io.parley.replica.LogStart;
import io.parley.replica.Stamp;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The index of ids and keys is built while an entry is damaged. No lookup may miss it silently. */
class DamagedLookupTest {
  private static final Origin A = new Origin("a", 1);
  private static final String OTHER_DIGEST = "digest = salt";
  private static final String WITHOUT_ATTRIBUTES = "salt = substring(salt from 1 for 16)";

  @TempDir Path folder;
  private final ModelledStore both = new ModelledStore();
  private Database database;

  /** It has an id and the key k0, and is in the first tile. */
  private Entry entry;

  @BeforeEach
  void fill() {
    database = Database.h2(folder);
    restart();
    both.append(A, 300).commit();
    entry =
        both.stored(A).stream()
            .skip(100)
            .filter(one -> "k0".equals(one.attributes().key()))
            .filter(
                one -> one.header().identity() != null && one.attributes().identity().id() != null)
            .findFirst()
            .orElseThrow();
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void restart() {
    if (both.store != null) {
      both.store.end();
    }
    both.store = database.store();
    both.store.load();
  }

  private void rebuildWith(String damage) {
    StoredEntries.damage(database, entry.sequence(), damage);
    database.execute("delete from parley_segment_page");
    restart();
  }

  private void repair() {
    new JpaRepairStore(both.store).restore(List.of(entry), List.of());
    both.store.suspects().take();
  }

  private void assertRefused(Executable lookup) {
    both.store.suspects().take();
    List<Damage> damage = List.of(Damage.entry(A, entry.sequence()));
    assertEquals(damage, assertThrows(DamagedException.class, lookup).damage());
    assertEquals(damage, both.store.suspects().take());
  }

  private void locate() {
    assertEquals(
        both.model.index().locate(both.identities()), both.store.index().locate(both.identities()));
  }

  private void assertKeyIsRefused() {
    Stamp later = new Stamp(A, 9999, 9999);
    var erasure =
        new ErasureCell(later, "asked", null, ErasureCell.hashOf("k0"), null, List.of(), null);
    assertRefused(() -> both.store.erasable(erasure, 999));
    assertRefused(() -> both.withKey("k0"));
  }

  @Test
  void lookupsFailUntilTheRepairAlsoAfterACommitAndARestart() {
    for (String damage : List.of("", OTHER_DIGEST, "version = 99999")) {
      rebuildWith(damage);
      assertRefused(this::locate);
      assertKeyIsRefused();

      both.store.lookupKeeper().purge();
      restart();
      assertRefused(this::locate);
      assertKeyIsRefused();

      repair();
      both.check();
      restart();
      both.checkLookup();
    }
  }

  @Test
  void aRowThatStillTellsItsIdAndKeyHoldsUpNoOtherLookup() {
    for (String damage : List.of("stamp = stamp + 1", "payload = salt")) {
      rebuildWith(damage);
      both.checkLookup();
      repair();
    }
  }

  @Test
  void aHiddenKeyHoldsUpOnlyTheSearchesThatPassIt() {
    rebuildWith(WITHOUT_ATTRIBUTES);
    locate();
    assertKeyIsRefused();
    EntryFilter key = EntryFilter.ALL.withKey("k1");
    long end = both.state().version(A);
    for (long after : List.of(0L, entry.version() + 9)) {
      assertEquals(
          both.model.index().entries(key, A, after, end, 3, 1 << 20),
          both.store.index().entries(key, A, after, end, 3, 1 << 20));
    }

    both.change(entry.without(ModelledStore.EXPIRED)).commit();
    both.checkLookup();
  }

  @Test
  void aCutEndsTheRefusal() {
    rebuildWith("");
    assertTrue(both.store.suspects().take().contains(Damage.entry(A, entry.sequence())));
    both.cut(A, LogStart.BLOCK).commit();
    both.checkLookup();
    restart();
    both.checkLookup();
  }
}
