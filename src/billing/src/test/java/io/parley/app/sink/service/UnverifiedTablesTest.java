package io.parley.app.sink.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.sink.service.sql.TableReport;
import io.parley.app.view.Correction;
import io.parley.app.view.SampleCopy;
import io.parley.app.view.service.ViewNode;
import io.parley.crdt.VersionVector;
import io.parley.local.LocalNetwork;
import io.parley.node.erasure.IncompleteSearches;
import io.parley.node.error.MergeConflictException;
import io.parley.replica.Changes;
import io.parley.replica.CursorText;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.IdWindow;
import io.parley.replica.internal.Provenance;
import io.parley.text.internal.Warning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table that may be wrong says so at every node, until a repair has passed. */
class UnverifiedTablesTest {
  private static final String SINK = "dwh";
  private static final String VIEW = "'view':'v'";
  private static final String RAW = "'streams':'sales'";

  private final Warehouse database = Warehouse.inMemory();
  private final List<SinkNode> nodes = new ArrayList<>();
  private LocalNetwork network = new LocalNetwork(1_800_000_000_000_000L, 1);
  @TempDir private Path secrets;
  private SinkNode a;
  private String period = "";
  private String time = "'time':'/t',";

  @AfterEach
  void close() {
    database.close();
  }

  private void start(String source, String... ids) {
    for (String id : ids) {
      nodes.add(new SinkNode(id, network, secrets, null, database.source));
    }
    a = nodes.get(0);
    network.settle();
    a.node.define(
        "v", "{'streams':'sales',%s%s'values':{'n':{'sum':'/n'}}}".formatted(time, period));
    a.put(SINK, "{%s,'sql':{'dataSource':'jdbc/dwh','table':'t'}}".formatted(source));
    run(6);
  }

  private void run(int seconds) {
    SinkNode.run(network, seconds, nodes);
  }

  private static String sale(int amount) {
    return "{\"t\":\"2027-01-0%sT10:00:00Z\",\"n\":%1$s}".formatted(amount);
  }

  private static Entry sell(SinkNode at, String key, String id, int amount) {
    return at.node.append("sales", key, id, sale(amount));
  }

  private static Entry cancel(SinkNode at, Entry event) {
    return at.node.correct(Correction.of(event, IdWindow.UNLIMITED), event, "k", null);
  }

  private static void expireUpTo(SinkNode at, Entry last) {
    at.node.local.write(
        batch -> batch.write(stamp -> new ExpiryCell(stamp, "sales", EntryRef.of(last), null)));
  }

  private void pause(boolean paused) {
    a.node.write(a.sinks.pausing(SINK, paused));
    run(6);
  }

  private void restore(List<Changes> dump) {
    network = new LocalNetwork(network.time() + 60_000_000, 2);
    a =
        new SinkNode(
            ViewNode.restored("a", network, dump), network, secrets, null, database.source);
    nodes.set(0, a);
    network.settle();
  }

  private int rows() {
    return database.sql("SELECT 1 FROM `t`").size();
  }

  private TableReport repair(boolean deleteLost, boolean acceptExpired) {
    return nodes
        .get(nodes.size() - 1)
        .repair(SINK, new Repair.Options(deleteLost, acceptExpired), network, nodes);
  }

  private void assertDoubts(String... codes) {
    for (SinkNode one : nodes) {
      assertEquals(
          List.of(codes), one.sinks.status(SINK).doubts().stream().map(Warning::code).toList());
    }
  }

  private void assertOnlyAcceptingSettles(String code) {
    assertDoubts(code);
    assertTrue(repair(true, false).agrees());
    assertDoubts(code);
    repair(false, true);
    assertDoubts();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPausedTableMissesAVerdictWhoseEntryExpires(boolean restarts) {
    start(VIEW, "a");
    sell(a, "ann", "1", 1);
    Entry rival = sell(a, "bob", "1", 2);
    run(6);
    pause(true);
    a.node.erase("ann");
    run(6);
    assertEquals(1, a.sinks.check(SINK).join().missing().count());
    expireUpTo(a, rival);
    if (restarts) {
      a.restart();
    }
    assertThrows(MergeConflictException.class, () -> repair(false, false));
    pause(false);
    assertEquals(0, rows());
    assertOnlyAcceptingSettles("table-verdict");
  }

  @Test
  void anEntryThatHasBegunToCountExpiresBeforeItsRowIsWritten() {
    period = "'period':'month',";
    start(VIEW, "a");
    sell(a, "ann", "1", 1);
    Entry rival = sell(a, "bob", "1", 2);
    run(6);
    database.refused = "INSERT INTO \"t\"";
    a.node.erase("ann");
    run(6);
    assertEquals(SinkStatus.State.FAILING, a.sinks.status(SINK).state());
    expireUpTo(a, rival);
    database.refused = null;
    run(30);
    assertEquals(0, rows());
    assertOnlyAcceptingSettles("table-verdict");
  }

  @Test
  void expiryAloneLeavesAPausedTableVerified() {
    start(VIEW, "a");
    sell(a, "ann", "1", 1);
    Entry rival = sell(a, "bob", "1", 2);
    run(6);
    pause(true);
    expireUpTo(a, rival);
    a.restart();
    pause(false);
    assertEquals(1, rows());
    assertDoubts();
  }

  @Test
  void anOverrunOutlastsARewindARestoreAndANewDefinitionOfTheSink() {
    start(VIEW, "a");
    List<Changes> dump = List.copyOf(a.node.history);
    pause(true);
    expireUpTo(a, sell(a, "k", "1", 1));
    pause(false);
    a.rewind(SINK, "beginning");
    run(6);
    assertEquals(0, a.sinks.status(SINK).overrun());
    assertDoubts("table-overrun");
    restore(dump);
    run(6);
    assertDoubts("table-overrun");
    a.node.write(a.sinks.deleting(SINK));
    a.put(SINK, "{'view':'v','sql':{'dataSource':'jdbc/dwh','table':'t'}}");
    run(6);
    assertOnlyAcceptingSettles("table-overrun");
  }

  @ParameterizedTest
  @ValueSource(strings = {VIEW, RAW})
  void aRepairAtAnotherNodeDeliversWhatARewindHasSkipped(String source) {
    start(source, "a", "b");
    pause(true);
    sell(a, "k", "1", 1);
    run(1);
    a.rewind(SINK, "now");
    pause(false);
    nodes.forEach(SinkNode::restart);
    assertDoubts("table-skip");
    assertTrue(repair(false, false).agrees());
    assertEquals(1, rows());
    assertDoubts();
  }

  @ParameterizedTest
  @ValueSource(strings = {VIEW, RAW})
  void aRepairDeletesLostRowsOnlyIfItIsAskedTo(String source) {
    start(source, "a");
    sell(a, "k", "1", 1);
    run(6);
    List<Changes> dump = List.copyOf(a.node.history);
    sell(a, "k", "2", 2);
    run(6);
    restore(dump);
    run(6);
    assertEquals(1, repair(false, true).extra().count());
    assertDoubts("table-restore");
    assertTrue(repair(true, false).agrees());
    assertEquals(1, rows());
    assertDoubts();
  }

  @ParameterizedTest
  @ValueSource(strings = {VIEW, RAW})
  void anErasureTakesTheLostRowOfItsEntry(String source) {
    start(source, "a");
    List<Changes> dump = List.copyOf(a.node.history);
    sell(a, "k", "1", 1);
    sell(a, "k", "2", 2);
    run(6);
    restore(dump);
    pause(true);
    Entry again = sell(a, "k", "1", 1);
    a.node.write(
        a.node.data.retention().erasing(again.origin(), again.sequence(), "asked", null, null));
    run(6);
    assertTrue(a.hasErased());
    assertEquals(List.of("1"), database.sql("SELECT `sequence` FROM `t`"));
  }

  @Test
  void aViewsTableKeepsARetryWhoseVoidExpiresInASplit() {
    start(VIEW, "a", "b");
    SinkNode b = nodes.get(1);
    network.split(List.of(Set.of("a")));
    run(20);
    Entry voiding = cancel(a, sell(a, "k", "1", 1));
    run(6);
    Entry retry = retryAt(b);
    assertEquals(1, rows());
    expireUpTo(a, voiding);
    expireUpTo(b, retry);
    network.split(List.of());
    run(30);
    assertTrue(a.sinks.status(SINK).doubts().toString().contains("table-split"));
    repair(false, true);
    assertEquals(0, rows());
    assertDoubts();
  }

  @Test
  void aTableOfWholeEntriesKeepsARetryThatTheOtherSideHasVoided() {
    start(RAW, "a", "b");
    SinkNode b = nodes.get(1);
    network.split(List.of(Set.of("a")));
    run(20);
    cancel(a, sell(a, "k", "1", 1));
    run(6);
    retryAt(b);
    network.split(List.of());
    run(30);
    assertEquals(1, rows());
    assertTrue(a.sinks.status(SINK).doubts().toString().contains("table-split"));
    assertTrue(repair(false, false).agrees());
    assertEquals(0, rows());
    assertDoubts();
  }

  @Test
  void aCorrectionKeepsASitesExpiredRowThatItMayNotMean() {
    start(VIEW, "a");
    Entry first = copyFromSite(1);
    run(6);
    expireUpTo(a, first);
    pause(true);
    cancel(a, copyFromSite(2));
    pause(false);
    assertEquals(List.of("1"), database.sql("SELECT `n` FROM `t`"));
    assertEquals(List.of(), incomplete(), "nothing was erased");
    assertOnlyAcceptingSettles("table-ambiguity");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anErasureThatMayMeanEitherOfTwoRowsIsIncompleteUntilARepair(boolean paused) {
    start(VIEW, "a", "b");
    for (int amount = 1; amount <= 2; amount++) {
      Entry copy = copyFromSite(amount);
      run(6);
      expireUpTo(a, copy);
      run(20);
    }
    assertEquals(2, rows());
    pause(paused);
    a.receiveErasure("sales", "1", 1, network.time());
    for (int seconds = 0; seconds < 20 && !a.hasErased(); seconds++) {
      run(1);
    }
    assertTrue(a.hasErased());
    assertEquals(2, rows());
    assertEquals(List.of("erasure-rows-unknown"), incomplete().stream().distinct().toList());

    a.restart();
    pause(false);
    run(20);
    assertEquals(List.of("erasure-rows-unknown"), incomplete());
    assertOnlyAcceptingSettles("table-ambiguity");
    run(6);
    assertEquals(List.of(), incomplete());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "'time':'/t',"})
  void aSitesErasureThatIsAppliedAgainKeepsTheRowOfAnotherEvent(String timeOfView) {
    time = timeOfView;
    start(VIEW, "a");
    Entry first = copyFromSite(1);
    expireAfterDelivery(first);
    run(20);
    expireAfterDelivery(copyFromSite(2));
    a.receiveErasure("sales", "1", first.attributes().from().time(), network.time());
    run(6);
    assertEquals(List.of("2"), database.sql("SELECT `n` FROM `t`"));
    assertDoubts();

    // A sender that lacks the erasure lowers the table's record in this way.
    database.sql(
        "UPDATE `parley_sinks` SET reached = '%s' WHERE target = 't' AND epoch = 0"
            .formatted(CursorText.encode(VersionVector.EMPTY)));
    run(20);
    assertEquals(List.of("2"), database.sql("SELECT `n` FROM `t`"));
    assertOnlyAcceptingSettles("table-ambiguity");
  }

  @Test
  void aSitesErasureOfAnEntryWithoutARowKeepsTheRowOfAnotherEvent() {
    start(VIEW, "a");
    expireAfterDelivery(copyFromSite(1));
    a.receiveErasure("sales", "1", network.time(), network.time());
    run(6);
    assertEquals(1, rows());
    assertOnlyAcceptingSettles("table-ambiguity");
  }

  private void expireAfterDelivery(Entry entry) {
    run(6);
    expireUpTo(a, entry);
  }

  private List<String> incomplete() {
    return IncompleteSearches.stored(a.node.store).stream()
        .map(IncompleteSearches.Item::code)
        .toList();
  }

  private Entry copyFromSite(int amount) {
    long written = network.time();
    Provenance from =
        new Provenance("berlin", SampleCopy.ORIGIN, amount, written, written, 0, new byte[1]);
    EntryAttributes attributes =
        new EntryAttributes("k", Identity.of("1"), "site:berlin", null, null, from);
    NewEntry copy =
        new NewEntry("sales", "application/json", sale(amount).getBytes(UTF_8), attributes);
    return a.node.local.write(batch -> batch.append(copy));
  }

  /** With a cursor of its own, a side of a split writes without waiting for the other's entries. */
  private Entry retryAt(SinkNode side) {
    side.rewind(SINK, "now");
    run(12);
    Entry retry = sell(side, "k", "1", 1);
    run(6);
    return retry;
  }
}
