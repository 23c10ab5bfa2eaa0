package io.parley.gossip;

import static io.parley.gossip.DelayedWorld.PAGE_BYTES;
import static io.parley.gossip.DelayedWorld.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.recovery.LossRecovery;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** I23: a node that is behind catches up at any delay, and does not overload its peers. */
class CatchUpSimulationTest {
  private static final int PAGES = 8;
  private static final long HOUR = 3_600 * SECOND;

  private DelayedWorld world = new DelayedWorld();
  private boolean writing = true;

  private void delayLateNode(long micros) {
    world.delay = (from, to, sent) -> from.equals("n2") || to.equals("n2") ? micros : 1_000;
  }

  private void comeBackUnderWrites() {
    world.comeBack();
    world.nodes.forEach(node -> world.keepWriting(node, () -> writing));
  }

  private void assertCatchesUp(long micros) {
    VersionVector goal = world.written();
    DelayedNode late = world.late();
    assertTrue(
        world.within(micros, () -> late.versions().covers(goal) && late.server.gossip.writable()),
        () -> "lacks %d writes after %s".formatted(late.versions().lacks(goal), served()));
  }

  /** Each peer may send all that was written, and repeat a few pages until it knows the delay. */
  private void assertServedInProportion() {
    for (DelayedNode peer : world.healthy()) {
      assertTrue(peer.pageBytes <= world.writtenBytes() + 6 * PAGE_BYTES, this::served);
    }
  }

  private String served() {
    return "%s bytes of pages for %d written"
        .formatted(
            world.healthy().stream().map(node -> node.pageBytes).toList(), world.writtenBytes());
  }

  private void assertNoClockIsBlamed() {
    for (DelayedNode node : world.nodes) {
      assertFalse(node.blamedAClock, node.id);
      assertTrue(node.largestOffset <= SECOND, () -> node.id + ": " + node.largestOffset);
    }
  }

  private void assertConverges(long micros) {
    writing = false;
    assertTrue(
        world.within(
            micros,
            () ->
                world.nodes.stream().map(node -> node.server.replica.digest()).distinct().count()
                    == 1));
  }

  @ParameterizedTest(name = "{0} s, replaces {1}, {2} origins")
  @CsvSource({
    "1, true, 0",
    "6, true, 0",
    "6, false, 0",
    "6, true, 100",
    "40, true, 0",
    "40, true, 100",
    "40, false, 100",
    "150, true, 0"
  })
  void atAConstantDelayAPageTakesOneRoundTripAtMost(long seconds, boolean replaces, int origins) {
    world.backlog(PAGES, replaces, origins);
    delayLateNode(seconds * SECOND);
    comeBackUnderWrites();

    assertCatchesUp((PAGES + 6) * 2 * seconds * SECOND);
    assertServedInProportion();
    assertConverges(12 * seconds * SECOND);
    assertNoClockIsBlamed();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLongBacklogComesSeveralPagesAtATime(boolean replaces) {
    world.backlog(3 * PAGES, replaces, 0);
    delayLateNode(5 * SECOND);
    world.comeBack();

    assertCatchesUp(PAGES * 10 * SECOND);
    assertServedInProportion();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aQueueThatKeepsGrowingDoesNotStopIt(boolean inbound) {
    world.backlog(PAGES, true, 0);
    world.delay =
        (from, to, sent) -> (inbound ? to : from).equals("n2") ? 2 * SECOND + sent / 2 : 1_000;
    comeBackUnderWrites();

    assertCatchesUp(1_000 * SECOND);
    assertServedInProportion();
    assertNoClockIsBlamed();
  }

  @ParameterizedTest
  @ValueSource(ints = {64, 4096})
  void onAnOverloadedMachineWritesWaitForOnePageOrTwo(int inbox) {
    world.backlog(PAGES, true, 0);
    for (DelayedNode node : world.nodes) {
      node.turnMicros = SECOND / 2;
      node.pageMicros = 6 * SECOND;
      node.inboxMessages = inbox;
    }
    comeBackUnderWrites();

    assertCatchesUp(PAGES * 30 * SECOND);
    assertServedInProportion();
    for (DelayedNode peer : world.healthy()) {
      assertTrue(peer.longestWrite <= 14 * SECOND, () -> peer.id + ": " + peer.longestWrite);
    }
    assertNoClockIsBlamed();
  }

  @ParameterizedTest
  @ValueSource(longs = {3, 15, 45})
  void aProcessThatRunsOnlyNowAndThenKeepsWhatItHasFetched(long seconds) {
    world.backlog(PAGES, true, 0);
    world.late().frozen = time -> time % (seconds * SECOND) >= SECOND;
    world.nodes.forEach(node -> node.pageMicros = SECOND / 2);
    comeBackUnderWrites();

    assertCatchesUp((PAGES + 6) * seconds * SECOND);
    assertServedInProportion();
    assertNoClockIsBlamed();
  }

  @Test
  void relayedPagesWaitForAWriterWhoseLinkIsSlower() {
    world.backlog(PAGES, true, 0);
    world.delay = (from, to, sent) -> from.equals("n1") && to.equals("n2") ? 40 * SECOND : 1_000;
    comeBackUnderWrites();
    assertCatchesUp(100 * SECOND);

    // The writer is live now, so what n0 relays of it comes too early.
    world.run(200 * SECOND);
    assertCatchesUp(100 * SECOND);
    assertServedInProportion();
    assertNoClockIsBlamed();
  }

  @Test
  void aSlowPeerDoesNotKeepAFastOneFromSending() {
    world.backlog(PAGES, true, 0);
    world.delay =
        (from, to, sent) -> from.equals("n0") && to.equals("n2") && sent > 0 ? HOUR : 1_000;
    world.comeBack();
    assertCatchesUp(25 * SECOND);
  }

  @Test
  void aDelayWithoutLossCausesFewPages() {
    world.comeBack();
    world.run(5 * SECOND);
    delayLateNode(20 * SECOND);
    world.nodes.forEach(node -> world.keepWriting(node, () -> writing));
    world.run(400 * SECOND);

    for (DelayedNode peer : world.healthy()) {
      assertTrue(peer.pageBytes <= world.writtenBytes() / 2, this::served);
    }
    assertNoClockIsBlamed();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void onAFastNetworkALostPageOrRequestCostsTheShortestTimeout(int number) {
    for (Class<?> kind : List.of(PageMessage.class, PageRequest.class)) {
      world = new DelayedWorld();
      world.backlog(PAGES, true, 0);
      AtomicInteger count = new AtomicInteger();
      world.lost =
          (to, message) ->
              message.sender().node().equals("n1")
                  ? message instanceof PageMessage
                  : kind.isInstance(message) && count.incrementAndGet() == number;
      world.comeBack();
      assertCatchesUp(LossRecovery.PAGE_MICROS + 3 * DelayedWorld.ROUND);
      assertTrue(count.get() > number);
    }
  }

  @Test
  void aLongPartitionLeavesNoLongTimeouts() {
    world.backlog(PAGES, true, 0);
    AtomicInteger pages = new AtomicInteger();
    world.lost =
        (to, message) ->
            (message instanceof PageMessage ? pages.incrementAndGet() : pages.get()) > 3
                && (to.equals("n2") || message.sender().node().equals("n2"));
    world.comeBack();
    world.run(600 * SECOND);

    world.lost = (to, message) -> false;
    assertCatchesUp(5 * SECOND);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, -1})
  void i5AWrongClockIsFoundDespiteTheDelay(long hours) {
    delayLateNode(10 * SECOND);
    comeBackUnderWrites();
    world.run(60 * SECOND);
    world.late().server.skew = hours * HOUR;
    world.run(60 * SECOND);

    assertTrue(world.late().server.gossip.clock().outlier());
    for (DelayedNode peer : world.healthy()) {
      assertFalse(peer.server.gossip.clock().outlier());
      PeerClock clock = peer.server.peer(world.late().server).clock();
      assertFalse(clock.agrees());
      assertEquals(hours, Math.round((double) clock.offset().orElseThrow() / HOUR));
    }
  }

  @Test
  void withLostAndDoubledMessagesAndARestartItStillCatchesUp(TestInfo test) {
    Seeds.of(test, (Seeds.inTier() + 4) / 5)
        .run(seed -> new CatchUpSimulationTest().catchUpWithFaults(seed));
  }

  /** Changes the fields, so each seed needs its own instance. */
  private void catchUpWithFaults(long seed) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    world = new DelayedWorld();
    world.backlog(PAGES, random.nextBoolean(), 100 * random.nextInt(2));
    long delay = (1 + random.nextInt(30)) * SECOND;
    world.delay = (from, to, sent) -> (long) (delay * random.nextDouble());
    world.lost = (to, message) -> random.nextInt(20) == 0;
    world.doubled = (to, message) -> random.nextInt(20) == 0;
    world.nodes.forEach(node -> node.pageMicros = random.nextInt(3) * SECOND);
    comeBackUnderWrites();
    world.run(random.nextInt(10) * delay);
    DelayedNode killed = world.nodes.get(random.nextInt(3));
    world.start(killed, killed.server.store);

    assertCatchesUp(60 * (delay + 3 * SECOND));
    assertConverges(60 * (delay + 3 * SECOND));
    assertNoClockIsBlamed();
  }
}
