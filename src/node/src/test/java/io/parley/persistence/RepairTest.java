package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Message;
import io.parley.gossip.RepairMessage;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.StoredEntries;
import io.parley.persistence.log.TileRow;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogPosition;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.schema.Migration;
import io.parley.replica.Cell;
import io.parley.replica.CounterCell;
import io.parley.replica.Damage;
import io.parley.replica.DamagedException;
import io.parley.replica.Deduplicator;
import io.parley.replica.Delta;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.Identity;
import io.parley.replica.NamedCell;
import io.parley.replica.NewEntry;
import io.parley.replica.RegisterCell;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import io.parley.retention.Erasures;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes rows behind the back of node b, whose peer a has intact copies. */
class RepairTest {
  private static final String TEXT = "text/plain";
  private static final Origin A = new Origin("a", 1);

  /** Two full tiles, and more. */
  private static final int ENTRIES = 600;

  @TempDir Path folder;
  private RepairingNode a;
  private RepairingNode b;

  Database create(String node) throws SQLException {
    return Database.h2(folder.resolve(node));
  }

  @BeforeEach
  void fill() throws SQLException {
    a = new RepairingNode("a", create("a"));
    b = new RepairingNode("b", create("b"));
    replicate(
        batch -> {
          batch.put("r", TEXT, bytes("pay 100"));
          batch.increment("c", 5);
          batch.put("other", TEXT, bytes("x"));
          batch.open("cp", new TreeSet<>(Set.of("a")), Duration.ofMinutes(1), false);
          append(batch, ENTRIES);
        });
  }

  @AfterEach
  void close() {
    a.database.close();
    b.database.close();
  }

  @Test
  void anEntryIsWithheldAndRepairedWhicheverColumnIsDamaged() {
    for (String change :
        List.of(
            "payload = salt",
            "salt = digest",
            "digest = salt",
            "payload = substring(payload from 1 for 0)",
            "version = 99999",
            "version = 1",
            "stamp = stamp + 1",
            "media_type = 'text/html'",
            "size_bytes = -1",
            "")) {
      for (int sequence : List.of(0, 300, 530, ENTRIES - 1)) {
        String sql = change + " at " + sequence;
        StoredEntries.damage(b.database, sequence, change);
        LogReader log = new LogReader(b.store);
        ReplicaState state = b.replica.state();
        assertThrows(DamagedException.class, () -> log.entry(state, A, sequence), sql);
        assertThrows(
            DamagedException.class, () -> log.page(state, Optional.empty(), ENTRIES, 1 << 20), sql);
        assertThrows(DamagedException.class, () -> log.latest(state, ENTRIES, 1 << 20), sql);
        assertThrows(DamagedException.class, b::cells, sql);
        assertTrue(log.entry(state, A, 100).isPresent(), sql);
        assertRepaired(sql);
      }
    }
  }

  @Test
  void aNamedCellIsWithheldAndRepairedWhicheverColumnIsDamaged() {
    for (String change :
        List.of(
            "content = " + pay900(),
            "content = checksum",
            "stamp = 7",
            "size_bytes = null",
            "checksum = content",
            "stamp = 7, checksum = null")) {
      damage("r", change);
      assertThrows(DamagedException.class, () -> value("r"), change);
      assertThrows(
          DamagedException.class,
          () -> new NamedCellReader(b.store).registers(0, "", "", 9),
          change);
      assertThrows(DamagedException.class, b::cells, change);
      assertEquals("x", value("other"));
      assertRepaired(change);
    }
  }

  @Test
  void readersStartAtTheFirstSequenceAndSeeNoDamageBeforeIt() {
    assertEquals(0, b.store.firstSequence(A));
    WriteBatch cut = b.replica.begin(0);
    cut.pruner().cut(b.store.summaries(A, null, 0, Long.MAX_VALUE, 512));
    b.store.write(cut.changes());
    b.start();
    ReplicaState state = b.replica.state();
    long version = state.of(A).version();
    List<Entry> kept = a.store.entries(A, 0, version, ENTRIES, 1 << 20).subList(512, ENTRIES);
    LogReader log = new LogReader(b.store);

    assertEquals(512, b.store.firstSequence(A));
    assertEquals(kept, b.store.entries(A, 0, version, ENTRIES, 1 << 20));
    assertEquals(kept, log.page(state, A, 0, ENTRIES, 1 << 20).entries());
    for (var after :
        List.of(Optional.<LogPosition>empty(), Optional.of(new LogPosition(1, A, 0)))) {
      assertEquals(kept, log.page(state, after, ENTRIES, 1 << 20).entries());
    }
    List<Entry> newestFirst = new ArrayList<>(kept);
    Collections.reverse(newestFirst);
    assertEquals(
        new LogPage(newestFirst, false), log.latest(state, Optional.empty(), ENTRIES, 1 << 20));
    assertEquals(kept.size(), log.countAfter(state, VersionVector.EMPTY));
    assertEquals(Optional.empty(), log.entry(state, A, 511));
    b.scrub();
    assertEquals(List.of(), b.rows.takeSuspects());

    b.database.execute("delete from parley_cell");
    b.start();
    assertEquals(kept.get(0).timestamp(), b.store.earliest(A, 0));
  }

  @Test
  void aRowMayHoldItsWholeHeaderWhichMustAgreeWithItsColumns() throws SQLException {
    LogReader log = new LogReader(b.store);
    ReplicaState state = b.replica.state();
    Entry entry = log.entry(state, A, 7).orElseThrow();
    String where = " where id = " + OriginKey.of(1, 7);
    StoredEntries.unpackAll(b.database);
    try (var connection = b.database.connection();
        var update = connection.prepareStatement("update parley_entry set digest = ?" + where)) {
      update.setBytes(1, entry.header().encode());
      assertEquals(1, update.executeUpdate());
    }
    assertEquals(Optional.of(entry), log.entry(state, A, 7));

    b.database.execute("update parley_entry set size_bytes = 9999" + where);
    assertThrows(DamagedException.class, () -> log.entry(state, A, 7));
    assertRepaired("a size that is not the header's");
  }

  @Test
  void theScrubFindsWhatNobodyReads() {
    b.scrub();
    assertEquals(List.of(), b.rows.takeSuspects());
    for (String sql :
        List.of(
            "update parley_entry set payload = salt where version = 600",
            "update parley_entry_block set bodies = headers where id = " + OriginKey.of(1, 64),
            "update parley_entry_block set headers = bodies where id = " + OriginKey.of(1, 96),
            "update parley_entry_block set id = id - 32 where id = " + OriginKey.of(1, 128),
            "delete from parley_entry_block where id = " + OriginKey.of(1, 544),
            "delete from parley_tile where id = " + TileRow.id(1, 0, 1),
            "update parley_cell set name = 's' where name = 'r'",
            "update parley_cell set kind = 99 where name = 'c'",
            "delete from parley_cell where name = 'c'",
            "update parley_cell set id = id + 64 where name = 'r'",
            "update parley_cell set id = id + 4096 where name = 'c'")) {
      b.database.execute(sql);
      b.scrub();
      assertRepaired(sql);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"headers", "bodies"})
  void aDamagedBlockIsRepairedInPartsAndAnErasureInBetweenBlessesNothing(String column) {
    b.database.execute(
        "update parley_entry_block set %1$s = substring(%1$s from 1 for 12) where id = %2$d"
            .formatted(column, OriginKey.of(1, 32)));
    for (int from = 32; from < 64; from += 8) {
      for (int sequence : List.of(from, 63)) {
        assertThrows(DamagedException.class, () -> entry(b, sequence));
      }
      b.rows.restore(
          IntStream.range(from, from + 8).mapToObj(at -> entry(a, at)).toList(), List.of());
      Entry restored = entry(b, from);
      replicate(batch -> Erasures.entry(batch, restored, "asked", null));
      assertFalse(entry(b, from).hasBody());
    }
    assertEquals(a.cells(), b.cells());
    assertEquals(a.store.index().streams(), b.store.index().streams());
  }

  @Test
  void anErasureKeepsTheOtherEntriesOfItsBlockIntactOrDamaged() {
    StoredEntries.damage(b.database, 3, "payload = cast('pay 900' as bytea)");
    StoredEntries.damage(b.database, 4, "stamp = 1");
    Entry erased = entry(a, 9);
    replicate(batch -> Erasures.entry(batch, erased, "asked", null));
    assertFalse(entry(b, 9).hasBody());
    List<Optional<Entry>> read = b.rows.entries(A, 0, 1 << 20);
    assertEquals(
        List.of(3, 4),
        IntStream.range(0, 256).filter(at -> read.get(at).isEmpty()).boxed().toList());
    assertRepaired("two entries of a block");
  }

  @Test
  void inheritedLimitsWaitForARowThatVanishedBeforeTheStart() {
    b.database.execute("delete from parley_cell where name = 'c'");
    b.start();
    assertTrue(b.mayLackCells());
    b.repairs.tick();
    assertEquals(List.of(Damage.cellSet(A)), b.repairs.damage());
    assertTrue(b.mayLackCells());
    assertRepaired("without a scrub");
    assertFalse(b.mayLackCells());
  }

  @Test
  void aRepeatOfAnEntryThatWasIndexedWhileDamagedIsNeverStored() {
    var attributes = new EntryAttributes(null, Identity.of("receipt-1"), null);
    NewEntry sale = new NewEntry(Entry.DEFAULT_STREAM, TEXT, bytes("pay 100"), attributes);
    replicate(batch -> batch.append(sale));
    StoredEntries.damage(b.database, entry(b, ENTRIES).sequence(), "");
    b.start();
    Deduplicator ids = new Deduplicator(b.store.index());

    assertThrows(DamagedException.class, () -> ids.append(b.replica.begin(Replicas.NOW), sale));
    assertRepaired("a missing row");
    assertEquals(
        Deduplicator.Status.DUPLICATE, ids.append(b.replica.begin(Replicas.NOW), sale).status());
  }

  @Test
  void aWrongCopyIsNotStored() {
    StoredEntries.damage(b.database, 0, "payload = salt");
    StoredEntries.damage(b.database, 599, "payload = salt");
    damage("r", "stamp = 7");
    b.scrub();
    exchange(RepairTest::falsified);
    assertEquals(
        List.of(Damage.entry(A, 0), Damage.entry(A, 599), Damage.cell(A, 1)), b.repairs.damage());
    assertRepaired("by true copies");
  }

  private static Message falsified(Message response) {
    if (response instanceof RepairMessage.Entries entries) {
      Entry right = (Entry) entries.delta().cells().get(0);
      Entry wrong =
          new Entry(right.stamp(), right.sequence(), TEXT, right.salt(), bytes("pay 900"));
      return new RepairMessage.Entries(
          A,
          only(wrong),
          entries.leaves().stream()
              .map(leaf -> leaf.equals(right.leaf()) ? wrong.leaf() : leaf)
              .toList());
    }
    RepairMessage.Cells cells = (RepairMessage.Cells) response;
    return new RepairMessage.Cells(
        A,
        only(new RegisterCell(cells.delta().cells().get(0).stamp(), "r", TEXT, bytes("pay 900"))),
        cells.has(),
        cells.hash());
  }

  private static Delta only(Cell cell) {
    return new Delta(A, cell.version() - 1, cell.version(), List.of(cell), null);
  }

  @Test
  void aCachedNameIsReadWholeAndTheScrubRepairsItsRow() {
    assertEquals("pay 100", value("r"));
    damageRow("r", "content = " + pay900());

    assertEquals("pay 100", value("r"));
    b.scrub();
    assertRepaired("a cached register");
    assertEquals("pay 100", value("r"));
  }

  @Test
  void aWriteThatBuildsOnTheCacheReplacesADamagedRow() {
    assertEquals(1, b.store.named(CounterCell.KIND, "c").size());
    damageRow("c", "stamp = 7");

    replicate(batch -> batch.increment("c", 1));
    b.scrub();
    b.repairs.tick();

    assertEquals(List.of(), b.repairs.damage());
    assertEquals(a.cells(), b.cells());
    assertEquals(a.replica.digest(), b.replica.digest());
  }

  @Test
  void onlyTheWriteThatBuildsOnDamageFails() {
    damage("c", "stamp = 7");
    Replicas.write(
        b.replica,
        batch -> {
          append(batch, 1);
          assertThrows(
              DamagedException.class,
              () ->
                  batch.together(
                      () -> {
                        append(batch, 1);
                        batch.increment("c", 1);
                      }));
        });
    assertEquals(ENTRIES + 1, b.replica.state().entries());
    Replicas.merge(a.replica, b.replica, 1 << 20);
    assertRepaired("the counter");
  }

  @Test
  void aCellThatThePeerHasReplacedIsWithheldUntilItsReplacementIsHere() {
    damage("r", "content = " + pay900());
    damage("c", "content = checksum");
    Replicas.write(
        a.replica,
        batch -> {
          batch.put("r", TEXT, bytes("new"));
          batch.increment("c", 1);
        });
    b.scrub();
    exchange(UnaryOperator.identity());
    assertThrows(DamagedException.class, () -> value("r"));
    Replicas.merge(b.replica, a.replica, 1 << 20);
    assertRepaired("replaced cells");
    assertEquals("new", value("r"));
  }

  @Test
  void onePeerRepairsAGarbledRowBesideAReplacedOne() {
    damage("r", "stamp = 7, checksum = null");
    damage("c", "stamp = 7");
    replicate(batch -> batch.increment("c", 1));
    b.scrub();
    assertRepaired("both");
  }

  @Test
  void aRepairedCellStillWinsAgainstOneThatArrivedMeanwhile() {
    Replica earlier = Replicas.open("c");
    Replicas.write(earlier, Replicas.NOW - 1, batch -> batch.put("r", TEXT, bytes("old")));
    damage("r", "stamp = 7");
    Replicas.merge(a.replica, earlier, 1 << 20);
    Replicas.merge(b.replica, earlier, 1 << 20);
    assertRepaired("the winner");
    assertEquals("pay 100", value("r"));
  }

  @Test
  void aRegisterCanBeOverwrittenWithoutAnyPeer() {
    damage("r", "content = " + pay900());
    Replicas.write(b.replica, batch -> batch.put("r", TEXT, bytes("new")));
    b.repairs.tick();
    b.repairs.tick();
    assertEquals("new", value("r"));
    Replicas.merge(a.replica, b.replica, 1 << 20);
    assertEquals(a.replica.state().states(), b.replica.state().states());
  }

  @Test
  void aNodeStartsWithDamageAndBuildsNoTileFromIt() {
    damage("cp", "content = checksum");
    StoredEntries.damage(b.database, 585, "media_type = 'text/html'");
    StoredEntries.damage(b.database, 515, "");
    b.start();
    replicate(batch -> append(batch, 200));
    assertThrows(
        DamagedException.class, () -> new LogReader(b.store).entry(b.replica.state(), A, 585));
    assertRepaired("after a restart");
    assertEquals(a.replica.state().checkpoints(), b.replica.state().checkpoints());
  }

  @Test
  void anUpgradeDoesNotCertifyEarlierDamage() {
    upgrade();
    assertEquals(a.cells(), b.cells());
    damage("r", "content = " + pay900());
    upgrade();
    assertThrows(DamagedException.class, () -> value("r"));
    b.scrub();
    assertRepaired("older data");
  }

  private static Entry entry(RepairingNode node, long sequence) {
    return new LogReader(node.store).entry(node.replica.state(), A, sequence).orElseThrow();
  }

  private void damageEntry(long sequence) {
    StoredEntries.damage(b.database, sequence, "stamp = 1");
  }

  @Test
  void aRepairNeitherBringsBackAnErasedBodyNorDropsOneWithoutARecord() {
    Replicas.write(
        b.replica,
        batch -> List.of(7, 8).forEach(at -> Erasures.entry(batch, entry(b, at), "asked", null)));
    Replicas.write(a.replica, batch -> Erasures.entry(batch, entry(a, 20), "asked", null));
    damageEntry(7);
    damageEntry(20);
    b.scrub();
    exchange(UnaryOperator.identity());
    assertEquals(List.of(Damage.entry(A, 20)), b.repairs.damage());
    assertFalse(entry(b, 7).hasBody() || entry(b, 8).hasBody());

    Replicas.merge(b.replica, a.replica, 1 << 20);
    exchange(UnaryOperator.identity());
    assertEquals(List.of(), b.repairs.damage());
    assertEquals(entry(a, 20).absence(), entry(b, 20).absence());
    assertEquals(ENTRIES - 3, b.store.index().streams().get(Entry.DEFAULT_STREAM).entries());
  }

  @Test
  void damageThatPeersHaveCutEndsWithTheCut() {
    replicate(batch -> append(batch, 200));
    Entry last = entry(a, 779);
    replicate(
        batch ->
            batch.write(stamp -> new ExpiryCell(stamp, last.stream(), EntryRef.of(last), null)));
    a.clean();
    b.database.execute("delete from parley_tile where id = " + TileRow.id(1, 0, 0));
    StoredEntries.damage(b.database, 511, "");
    damageEntry(767);
    for (int i = 0; i < 4; i++) {
      b.scrub();
      exchange(UnaryOperator.identity());
      b.clean();
    }
    assertEquals(768, b.store.firstSequence(A));
    assertEquals(List.of(), b.repairs.damage());
    assertEquals(a.cells(), b.cells());
    assertEquals(a.store.index().streams(), b.store.index().streams());
  }

  @Test
  void aDamagedTombstoneThatPeersHavePurgedCountsAsPurged() {
    replicate(batch -> batch.delete("r"));
    Replicas.write(a.replica, batch -> batch.pruner().purge(batch.register("r").orElseThrow()));
    damage("r", "content = checksum");
    b.scrub();
    assertRepaired("a purged tombstone");
    b.start();
    assertEquals(a.replica.state().purgedTimestamp(), b.replica.state().purgedTimestamp());
    assertFalse(b.replica.state().isReconciled());
  }

  @Test
  void aPeerThatLacksAPurgedDeletionRepairsNothing() {
    damage("r", "stamp = 7");
    Replicas.write(b.replica, batch -> batch.delete("r"));
    NamedCell tombstone = b.store.tombstones(b.replica.state().current(), 0, 1, 1).get(0);
    Replicas.write(b.replica, batch -> batch.pruner().purge(tombstone));
    b.scrub();
    exchange(UnaryOperator.identity());
    assertThrows(DamagedException.class, () -> value("r"));
  }

  private void upgrade() {
    StoredEntries.unpackAll(b.database);
    b.database.execute("alter table parley_cell drop column checksum");
    b.database.execute(
        "delete from \"parley_schema_history\" where cast(\"version\" as int) >= 11");
    Migration.run(b.database.pool());
    b.start();
  }

  private void assertRepaired(String what) {
    long before = b.repairs.repaired();
    exchange(UnaryOperator.identity());
    assertEquals(List.of(), b.repairs.damage(), what);
    assertTrue(b.repairs.repaired() > before, what);
    assertEquals(a.cells(), b.cells(), what);
    assertEquals(a.replica.digest(), b.replica.digest(), what);
  }

  private void exchange(UnaryOperator<Message> network) {
    for (int tick = 0; tick < 8; tick++) {
      b.repairs.tick();
      while (!b.outbox.isEmpty()) {
        a.receive(b.outbox.remove());
      }
      while (!a.outbox.isEmpty()) {
        b.receive(network.apply(a.outbox.remove()));
      }
    }
  }

  private void replicate(Consumer<WriteBatch> writes) {
    Replicas.write(a.replica, writes);
    Replicas.merge(b.replica, a.replica, 1 << 20);
  }

  /** Damages the row of a name that has left the cache. */
  private void damage(String name, String change) {
    damageRow(name, change);
    b.store.cache().clear();
  }

  private void damageRow(String name, String change) {
    b.store.relieve();
    b.database.execute("update parley_cell set " + change + " where name = '" + name + "'");
  }

  /** SQL for the content of the register, with one byte changed. */
  private static String pay900() {
    return "substring(content from 1 for size_bytes - 3) || cast('900' as bytea)";
  }

  private String value(String name) {
    return new String(
        b.store.only(RegisterCell.KIND, name).orElseThrow().value(), StandardCharsets.UTF_8);
  }

  private static void append(WriteBatch batch, int count) {
    for (int i = 0; i < count; i++) {
      batch.append(TEXT, bytes("pay 100"));
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void headersAreCheckedAndReadWithoutBodies() {
    LogReader log = new LogReader(b.store);
    ReplicaState state = b.replica.state();
    List<Entry> headers = log.headers(state, A, 0, ENTRIES);
    assertEquals(
        log.page(state, A, 0, ENTRIES, 1 << 20).entries().stream().map(Entry::leaf).toList(),
        headers.stream().map(Entry::leaf).toList());
    assertTrue(headers.stream().noneMatch(Entry::hasBody));
    assertEquals(List.of(), log.headers(state, A, 512, ENTRIES + 1));

    StoredEntries.damage(b.database, 7, "stamp = 1");
    StoredEntries.damage(b.database, 511, "");
    assertThrows(DamagedException.class, () -> log.headers(state, A, 0, 256));
    assertThrows(DamagedException.class, () -> log.headers(state, A, 256, 512));
  }
}
