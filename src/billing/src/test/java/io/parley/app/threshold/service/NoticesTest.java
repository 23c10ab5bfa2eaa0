package io.parley.app.threshold.service;

import static io.parley.app.threshold.service.ThresholdNode.STREAM;
import static io.parley.app.threshold.service.ThresholdNode.VIEW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.sink.Message;
import io.parley.app.view.Correction;
import io.parley.app.view.query.Slice;
import io.parley.app.view.service.View;
import io.parley.local.LocalNetwork;
import io.parley.node.error.ReplicationException;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.IdWindow;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When a notice is written, and when it is not. */
class NoticesTest extends ThresholdFixture {
  @Test
  void aTotalThatReachesTheLevelGivesOneNotice() {
    use("acme", "9.99");
    use(null, 50);
    expect();
    use("acme", "0.01");
    expect(ACME);
    use("acme", 10);
    a.put("plan", "{'value':'n','at':'10.00'}");
    expect(ACME);

    Entry notice = a.entries().get(0);
    assertEquals(
        "{'type':'threshold','view':'usage','name':'plan','key':'acme','period':'2027-03','value':'n','at':'10'}",
        new String(notice.payload(), UTF_8).replace('"', '\''));
    assertEquals("2027-03/f1ec20b7e29844b7093680bbb7ac63a6", notice.attributes().identity().id());
    a.put("plan", "{'value':'n','at':20}");
    expect(ACME, "2027-03 acme 20");
  }

  @Test
  void aPeriodIsCheckedOnlyWhenItHasChanged() {
    IntStream.range(0, 150).forEach(key -> use("k" + key, 5));
    expect();
    long checks = a.notifier.checks();
    a.node.append("other", "acme", null, "{}");
    expect();
    assertEquals(checks, a.notifier.checks());

    IntStream.range(0, 150).forEach(key -> use("k" + key, 5));
    pass(Duration.ZERO);
    assertEquals(checks + 1, a.notifier.checks());
    assertEquals(150, a.notices().size());
  }

  private void cancel(Entry entry) {
    a.node.correct(Correction.of(entry, IdWindow.UNLIMITED), entry, entry.attributes().key(), null);
  }

  @Test
  void aVoidedRefundCrossesButACorrectionDoesNotRearm() {
    Entry refund = use("acme", -5);
    Entry sale = use("acme", 12);
    expect();
    cancel(refund);
    expect(ACME);

    cancel(sale);
    pass(Duration.ofHours(1));
    View view = a.node.views.get(VIEW);
    assertFalse(
        a.thresholds
            .usage(view, a.thresholds.presentPeriod(view), List.of("acme"), Slice.ALL)
            .get(0)
            .isCrossed());
    use("acme", 30);
    expect(ACME);
  }

  @Test
  void historyIsLeftOutAndLateAndEarlyEntriesCount() {
    use(a, "acme", "02-27", 50);
    use(a, "early", "04-02", 50);
    use("acme", 6);
    expect();
    pass(Duration.ofDays(20));
    expect("2027-04 early 10");

    use("acme", 4);
    expect(ACME, "2027-04 early 10");

    pass(Duration.ofDays(40));
    use("stale", 50);
    expect(ACME, "2027-04 early 10");
  }

  @Test
  void aLateEntryIsAddedToWhatHasExpired() {
    use("acme", 6);
    pass(Duration.ofDays(20));
    var closed = a.statements.close(a.node.views.get(VIEW), "2027-03", false, false, "ann");
    a.expire("use.a");
    pass(Duration.ZERO);
    pass(Duration.ofHours(1));
    assertTrue(closed.isDone());
    assertEquals(0, a.node.data.wholeLog().local().streams().get("use.a").entries());

    use("acme", 4);
    expect(ACME);
  }

  @Test
  void aChangedViewReportsNoHistory() {
    use(a, "acme", "03-16", 50);
    pass(Duration.ofDays(5));
    a.node.define(VIEW, DEFINITION.replace("month", "day"));
    expect(ACME);
  }

  @Test
  void anExpiredNoticeIsNotRepeatedByARebuiltViewOrANewNode() {
    use("acme", 10);
    expect(ACME);
    a.expire(STREAM);
    pass(Duration.ofHours(1));

    a.node.define(VIEW, DEFINITION.replace("mean", "average"));
    a.restart();
    ThresholdNode b = join("b");
    use(b, "acme", "03-11", 1);
    expect();
    assertEquals(0, a.notifier.written() + b.notifier.written());
  }

  @Test
  void aNodeThatIsBehindALivePeerWaitsForTheMarks() {
    ThresholdNode b = join("b");
    use("acme", 10);
    network.settle();
    AtomicReference<ReplicaState> state = new AtomicReference<>(b.node.state());
    PeerGate gate = new PeerGate(state::get, b.node::status);
    a.advance();
    network.clean();
    assertFalse(gate.opens());

    state.set(b.node.state());
    use("acme", 1);
    network.clean();
    assertTrue(gate.opens(), "a busy peer must not hold it for ever");
    join("c");
    network.clean();
    assertFalse(gate.isStillOpen());
  }

  @Test
  void aRestoredNodeWritesTheSameNoticeAgain() {
    use("acme", 10);
    List<Changes> dump = List.copyOf(a.node.history);
    expect(ACME);

    ThresholdNode restored = ThresholdNode.join("a", new LocalNetwork(network.time(), 2), dump);
    restored.advance();
    assertEquals(
        new Message(a.entries().get(0), false).id(),
        new Message(restored.entries().get(0), false).id());
  }

  @Test
  void anErasedKeyLeavesNoticesAndThresholds() {
    String own = "{'value':'n','at':5,'key':'acme'}";
    a.put("acme-plan", own);
    use("acme", 10);
    use("zeta", 7);
    expect(ACME, "2027-03 acme 5");

    a.node.erase("acme");
    assertEquals(1, a.thresholds.of(VIEW).size());
    expect();
    assertTrue(a.finishErasures());
    assertFalse(a.node.store.all(CellKinds.definitions().kind()).toString().contains("acme"));

    a.put("acme-plan", own);
    a.node.erase("acme");
    a.put("acme-plan", own);
    expect();
    assertEquals(2, a.thresholds.of(VIEW).size());
  }

  @Test
  void onlyANewEntryBringsAnErasedKeyBack() {
    a.node.define(VIEW, DEFINITION.replace("'time'", "'key':'/who','time'"));
    a.node.append("use.a", null, null, "{'t':'2027-03-10','n':10,'who':'acme'}");
    a.node.erase("acme");
    expect();
    use("acme", 1);
    expect(ACME);
  }

  @Test
  void anErasureOvertakesANoticeThatIsAboutToBeWritten() {
    use("acme", 10);
    a.node.finishViews();
    a.node.meanwhile = () -> a.node.erase("acme");
    a.notifier.advance();
    assertEquals(1, a.node.data.retention().erasures().size());
    assertEquals(List.of(), a.notices());
  }

  @Test
  void aNoticeFromTheOtherSideOfASplitIsErasedToo() {
    ThresholdNode b = join("b");
    use("acme", 10);
    network.settle();
    network.split(List.of(Set.of("a")));
    a.node.erase("acme");
    pass(Duration.ZERO);
    assertEquals(List.of(ACME), b.notices());
    assertFalse(a.finishErasures());

    network.split(List.of());
    expect();
  }

  @Test
  void aThresholdThatNoLongerFitsIsReportedAndGoesWithItsView() {
    a.node.define(VIEW, DEFINITION.replace("'n':", "'total':"));
    use("acme", 10);
    expect();
    assertEquals(1, a.notifier.status().unchecked());
    assertTrue(a.notifier.status().warnings().get(0).contains("which has [total]"));

    a.node.write(a.node.views.deleting(VIEW));
    a.advance();
    assertEquals(new Notifier.Status(0, 0, List.of()), a.notifier.status());
  }

  @Test
  void aCheckThatKeepsFailingIsReportedAndRepeated() {
    use("acme", 10);
    a.node.finishViews();
    a.node.meanwhile =
        () -> {
          throw new ReplicationException("the writer is busy");
        };
    a.notifier.advance();
    network.advanceTo(network.time() + TimeUnit.MINUTES.toMicros(2));
    a.notifier.advance();
    assertTrue(a.notifier.status().warnings().get(0).contains("the writer is busy"));

    a.node.meanwhile = () -> {};
    expect(ACME);
    assertEquals(0, a.notifier.status().unchecked());
  }
}
