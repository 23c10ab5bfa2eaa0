package io.parley.checkpoint;

import static io.parley.checkpoint.SnapshotLawsTest.bytes;
import static io.parley.checkpoint.SnapshotLawsTest.hex;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.replica.CellKinds;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.MemberCell;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.Store;
import io.parley.replica.UserCell;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SnapshotTest {

  @Test
  void moreCellsThanOnePageAreAllThere() {
    Replica of = Replicas.open("a");
    Replicas.write(
        of,
        batch -> {
          for (int i = 0; i < 1500; i++) {
            batch.put("name" + i, "text/plain", bytes("value"));
          }
          batch.put("large", "text/plain", new byte[700_000]);
          batch.put("larger", "text/plain", new byte[768 * 1024]);
        });

    List<String> records = SnapshotLawsTest.parse(CheckpointVectorsTest.snapshot(of));

    assertEquals(1503, records.size());
    assertTrue(records.get(1502).startsWith("3 a~0000000000000001 v1502 "));
  }

  @Test
  void whatIsReplacedWhileItIsReadIsNoSnapshot() {
    Replica of = Replicas.open("a");
    Replicas.write(of, batch -> batch.put("name", "text/plain", bytes("old")));
    ReplicaState before = of.state();
    Replicas.write(of, batch -> batch.put("name", "text/plain", bytes("new")));

    String message =
        assertThrows(
                TornSnapshotException.class, () -> Snapshot.write(before, of.store(), piece -> {}))
            .getMessage();

    String digest = before.origins().get(before.current()).cells().digest().hex();
    assertTrue(message.contains("want " + digest), message);
  }

  @Test
  void checkpointsThatComeAndGoMeanwhileDoNotTouchIt() {
    Replica of = Replicas.open("a");
    Replicas.write(of, batch -> batch.put("name", "text/plain", bytes("value")));
    for (String id : List.of("c1", "c2")) {
      Replicas.write(
          of, batch -> batch.open(id, new TreeSet<>(Set.of("a")), Duration.ofSeconds(1), true));
    }
    ReplicaState before = of.state();
    Replicas.write(of, batch -> batch.remove("c1", before.checkpoints().of("c1").get(0).opened()));

    Snapshot.write(before, of.store(), piece -> {});
  }

  @Test
  void entriesAndNewNamesWrittenMeanwhileDoNotTouchIt() {
    Replica of = Replicas.open("a");
    Replicas.write(of, batch -> batch.put("name", "text/plain", bytes("old")));
    ReplicaState before = of.state();
    String wanted = hex(of);
    Replicas.write(of, batch -> batch.append("text/plain", bytes("entry")));
    Replicas.write(of, batch -> batch.put("other", "text/plain", bytes("new")));

    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Snapshot.write(before, of.store(), out::writeBytes);

    assertEquals(wanted, hex(out.toByteArray()));
    assertNotEquals(wanted, hex(of));
  }

  @Test
  void leasesThatAreRenewedMeanwhileKeepTheirPlace() {
    Replica of = Replicas.open("a");
    renew(of, "first");
    Replicas.write(of, batch -> batch.put("name", "text/plain", bytes("value")));
    renew(of, "last");
    List<String> cells =
        of.store().named(of.state().current(), 0, 3, 3, 1 << 20).stream()
            .map(cell -> hex(cell.canonical()))
            .toList();
    List<String> pieces = new ArrayList<>();

    Snapshot.write(
        of.state(),
        of.store(),
        piece -> {
          pieces.add(hex(piece));
          renew(of, "first");
          renew(of, "last");
        });

    assertEquals(cells, pieces.subList(2, pieces.size()));
  }

  private static void renew(Replica at, String member) {
    Replicas.write(
        at,
        batch ->
            batch.write(
                stamp -> new MemberCell(stamp, "g", member, stamp.version(), 1, false, List.of())));
  }

  @Test
  void usersAreLeftOut() {
    Replica of = Replicas.open("a");
    Replicas.write(
        of, batch -> batch.write(stamp -> new UserCell(stamp, "ann", "her-hash", List.of())));
    Replicas.write(of, batch -> batch.put("name", "text/plain", bytes("value")));
    assertTrue(hex(of).contains(hex(bytes("value"))));
    assertFalse(hex(of).contains(hex(bytes("her-hash"))));
  }

  @Test
  void aResetOfANewOriginIsNoticedToo() {
    Replica a = Replicas.open("a");
    Replica b = Replicas.open("b");
    Replica c = Replicas.open("c");
    Replicas.write(a, batch -> batch.increment("n", 5));
    Replicas.merge(b, a, 1 << 20);
    Replicas.write(b, batch -> Counters.reset(batch, "n"));
    Replicas.write(a, batch -> batch.increment("n", 1));
    Replicas.merge(a, b, 1 << 20);
    CounterCell reset = b.store().named(CounterCell.KIND, "n").get(0);

    ReplicaState before = a.state();
    Replicas.merge(c, a, 1 << 20);
    Replicas.write(c, batch -> batch.write(stamp -> CellKinds.read(stamp, reset.content())));
    Replicas.merge(a, c, 1 << 20);
    // Like a database, this store shows commits that are later than the given state.
    InvocationHandler ahead =
        (proxy, method, arguments) ->
            method.getName().equals("visible") ? a.state() : method.invoke(a.store(), arguments);
    Store store =
        (Store)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Store.class}, ahead);
    assertThrows(TornSnapshotException.class, () -> Snapshot.write(before, store, piece -> {}));
  }

  @Test
  void itHoldsTheResetsThatAreSubtractedAndNoOthers() {
    Replica a = Replicas.open("a");
    Replica b = Replicas.open("b");
    Replicas.write(a, batch -> List.of("c", "gone").forEach(name -> batch.increment(name, 5)));
    Replicas.merge(b, a, 1 << 20);
    Replicas.write(b, batch -> List.of("c", "gone").forEach(name -> Counters.reset(batch, name)));
    Replicas.write(a, batch -> batch.increment("c", 1));
    Replicas.merge(a, b, 1 << 20);
    CounterCell reset = b.store().named(CounterCell.KIND, "c").get(0);
    String whole = hex(a);
    assertTrue(whole.contains(HexFormat.of().formatHex(reset.canonical())));
    Replicas.write(a, batch -> batch.pruner().purge(batch.named(CounterCell.KIND, "gone").get(0)));
    assertEquals(whole, hex(a));

    // A concurrent reset replaces that one, and changes no hash.
    ReplicaState before = a.state();
    Replicas.write(a, batch -> batch.write(stamp -> CellKinds.read(stamp, reset.content())));
    assertThrows(TornSnapshotException.class, () -> Snapshot.write(before, a.store(), piece -> {}));
  }
}
