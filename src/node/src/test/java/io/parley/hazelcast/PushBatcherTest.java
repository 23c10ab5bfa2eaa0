package io.parley.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Ack;
import io.parley.gossip.AckRequest;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.PageMessage;
import io.parley.gossip.PushMessage;
import io.parley.replica.Cell;
import io.parley.replica.CounterCell;
import io.parley.replica.Delta;
import io.parley.replica.Digest;
import io.parley.replica.Entry;
import io.parley.replica.RegisterCell;
import io.parley.replica.Stamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PushBatcherTest {
  private static final Origin OWN = new Origin("n1", 1);
  private static final Origin OTHER = new Origin("n2", 1);

  private final List<QueuedMessage> sent = new ArrayList<>();
  private final List<Long> pauses = new ArrayList<>();
  private long now;
  private final PushBatcher batcher = new PushBatcher(sent::add, pauses::add, () -> now);

  private static QueuedMessage push(long from, long to, int bytes) {
    List<Cell> cells = new ArrayList<>();
    for (long version = from + 1; version <= to; version++) {
      cells.add(
          new Entry(
              new Stamp(OWN, version, version), version - 1, "a/b", new byte[0], new byte[bytes]));
    }
    return new QueuedMessage(
        null,
        new PushMessage(
            OWN, new Delta(OWN, from, to, cells, null), VersionVector.EMPTY.with(OTHER, to)));
  }

  @Test
  void aSingleWriteDelaysNothing() {
    batcher.accept(List.of(push(0, 1, 10)));
    assertEquals(List.of(push(0, 1, 10)), sent);
    assertEquals(List.of(), pauses);
  }

  @Test
  void i10WaitingPushesBecomeOneThatHasSeenWhatTheLastOneHas() {
    batcher.accept(List.of(push(0, 1, 10), push(1, 3, 10), push(3, 4, 10)));
    assertEquals(List.of(push(0, 4, 10)), sent);
    assertEquals(1, pauses.size());
  }

  private long version;

  /** The pause after commits of one size have gathered for so many milliseconds. */
  private Duration pauseAfter(int commits, int writes, int millis) {
    now += Duration.ofMillis(millis).toNanos();
    List<QueuedMessage> waiting = new ArrayList<>();
    for (; waiting.size() < commits; version += writes) {
      waiting.add(push(version, version + writes, 10));
    }
    batcher.accept(waiting);
    return Duration.ofNanos(pauses.removeLast());
  }

  @Test
  void thePauseGrowsWithTheRateOfWritesAndShrinksAgain() {
    assertEquals(PushBatcher.LINGER, pauseAfter(20, 1, 40));
    assertEquals(
        PushBatcher.MAX_LINGER.dividedBy(2), pauseAfter(PushBatcher.BUSY_RATE / 100, 2, 40));
    assertEquals(PushBatcher.MAX_LINGER, pauseAfter(PushBatcher.BUSY_RATE / 50, 2, 40));
    assertEquals(PushBatcher.LINGER, pauseAfter(20, 1, 40));
  }

  @Test
  void largeCommitsLengthenThePauseOnlyIfTheyFollowEachOther() {
    assertEquals(PushBatcher.LINGER, pauseAfter(1, PushBatcher.BUSY_COMMIT, 1000));
    assertEquals(PushBatcher.MAX_LINGER, pauseAfter(1, PushBatcher.BUSY_COMMIT, 20));
  }

  private static QueuedMessage pushOf(Cell cell) {
    Delta delta = new Delta(OWN, cell.version() - 1, cell.version(), List.of(cell), null);
    return new QueuedMessage(null, new PushMessage(OWN, delta, VersionVector.EMPTY));
  }

  @Test
  void aJoinedPushLeavesOutTheValuesThatItReplaces() {
    List<Cell> cells =
        List.of(
            new RegisterCell(new Stamp(OWN, 1, 1), "a", "a/b", new byte[1]),
            new CounterCell(new Stamp(OWN, 2, 2), "a", new PnCounter.Share(1, 0)),
            new RegisterCell(new Stamp(OWN, 3, 3), "b", "a/b", new byte[1]),
            new RegisterCell(new Stamp(OWN, 4, 4), "a", "a/b", new byte[2]),
            new CounterCell(new Stamp(OWN, 5, 5), "a", new PnCounter.Share(2, 0)));
    batcher.accept(cells.stream().map(PushBatcherTest::pushOf).toList());
    Delta kept = new Delta(OWN, 0, 5, cells.subList(2, 5), null);
    assertEquals(
        List.of(new QueuedMessage(null, new PushMessage(OWN, kept, VersionVector.EMPTY))), sent);
  }

  @Test
  void i2PushesAreNotJoinedAcrossAGapOrAnotherMessage() {
    QueuedMessage page =
        new QueuedMessage("n2", new PageMessage(OWN, VersionVector.EMPTY, List.of(), false));
    List<QueuedMessage> waiting = List.of(push(0, 1, 10), push(2, 3, 10), page, push(3, 4, 10));
    batcher.accept(waiting);
    assertEquals(waiting, sent);
  }

  private static QueuedMessage digest(Want want) {
    return new QueuedMessage(
        "n2", new DigestMessage(OWN, 1, 1, Digest.EMPTY, want, Answer.IF_BEHIND));
  }

  @Test
  void onlyARoutineDigestLetsLaterPushesOvertakeIt() {
    QueuedMessage routine = digest(Want.LOST);
    QueuedMessage asking = digest(Want.ALL);
    batcher.accept(List.of(push(0, 1, 10), routine, push(1, 2, 10), asking, push(2, 3, 10)));
    assertEquals(List.of(push(0, 2, 10), routine, asking, push(2, 3, 10)), sent);
    assertFalse(PushBatcher.endsPause(routine.message()));
    assertTrue(PushBatcher.endsPause(asking.message()));
  }

  @Test
  void largePushesAreNeitherJoinedNorDelayed() {
    int bytes = (int) PushBatcher.FULL_BYTES / 3;
    List<QueuedMessage> waiting = List.of(push(0, 2, bytes), push(2, 4, bytes));
    batcher.accept(waiting);
    assertEquals(waiting, sent);
    assertEquals(List.of(), pauses);
  }

  @Test
  void nothingIsDelayedWhileWritesWaitForAcknowledgements() {
    batcher.accept(List.of(new QueuedMessage("n2", new AckRequest(OWN, VersionVector.EMPTY))));
    batcher.accept(List.of(push(0, 2, 10)));
    assertEquals(List.of(), pauses);

    now += Duration.ofSeconds(5).toNanos();
    batcher.accept(List.of(push(2, 4, 10)));
    assertEquals(1, pauses.size());
  }

  private void pushOneByOne(int count, Duration gap) {
    for (int i = 0; i < count; i++) {
      now += gap.toNanos();
      batcher.accept(List.of(push(sent.size(), sent.size() + 1, 10)));
    }
  }

  @Test
  void aCallerThatWritesInALoopGetsAPauseAndASlowOneNone() {
    pushOneByOne(100, Duration.ofMillis(20));
    assertEquals(List.of(), pauses);
    pushOneByOne(PushBatcher.MIN_STREAK, Duration.ofMillis(1));
    assertEquals(1, pauses.size());
  }

  @Test
  void pausesThatGatherNothingBecomeRare() {
    pushOneByOne(4_000, Duration.ofMillis(1));
    assertEquals(8, pauses.size());

    batcher.accept(List.of(push(4_000, 4_002, 10)));
    pushOneByOne(PushBatcher.MIN_STREAK, Duration.ofMillis(1));
    assertEquals(10, pauses.size(), "a pause that gathered writes starts the count again");
  }

  @Test
  void afterASendThatBlockedNothingIsUrgentForAWhile() {
    PushBatcher blocked = new PushBatcher(one -> now += 250_000_000, pauses::add, () -> now);
    blocked.send(new QueuedMessage("n2", new AckRequest(OWN, VersionVector.EMPTY)));
    assertFalse(blocked.isUrgent(push(0, 1, 10).message()));
  }

  @Test
  void onlySmallMessagesThatWritesWaitForAreUrgent() {
    assertFalse(batcher.isUrgent(push(0, 1, 10).message()));
    batcher.send(new QueuedMessage("n2", new AckRequest(OWN, VersionVector.EMPTY)));
    assertTrue(batcher.isUrgent(push(0, 1, 10).message()));
    assertTrue(batcher.isUrgent(new Ack(OWN, VersionVector.EMPTY)));
    assertFalse(batcher.isUrgent(push(0, 1, (int) PushBatcher.FULL_BYTES).message()));
    assertFalse(batcher.isUrgent(new PageMessage(OWN, VersionVector.EMPTY, List.of(), false)));
  }
}
