package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.writer.ReplicationWaits;
import io.parley.replica.MaxCell;
import io.parley.replica.StoreException;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** I14: waits for a level, on the real protocol. */
class ReplicationLevelsTest {
  private static int all(int nodes) {
    return nodes;
  }

  private static int majority(int nodes) {
    return nodes / 2 + 1;
  }

  private final List<Server> group = Server.group(3);
  private final Server a = group.get(0);
  private final Server b = group.get(1);
  private final Server c = group.get(2);
  private int configured = 1;
  private final ReplicationWaits waits =
      new ReplicationWaits(
          () -> a.gossip.acknowledgements().request(),
          () -> a.gossip.acknowledgements().requestWhole(),
          () -> configured,
          () -> a.elapsed,
          Runnable::run);

  @BeforeEach
  void listen() {
    a.gossip.acknowledgements().listen(waits::confirmed);
  }

  private ReplicationWaits.Wait await(IntUnaryOperator level) {
    return waits.await(a.replica.state(), level, () -> peer -> true);
  }

  private static void assertReached(ReplicationWaits.Wait wait, String... nodes) {
    ReplicationWaits.Result result = wait.result().toCompletableFuture().getNow(null);
    assertEquals(List.of(nodes), result.nodes());
    assertTrue(result.enough());
  }

  private static void assertTimesOut(ReplicationWaits.Wait wait, String... nodes) {
    wait.timeout();
    ReplicationWaits.Result result = wait.result().toCompletableFuture().getNow(null);
    assertEquals(List.of(nodes), result.nodes());
    assertFalse(result.enough());
  }

  @Test
  void aLevelIsReachedWithoutARoundWhileSeveralNodesWrite() {
    for (int i = 0; i < 3; i++) {
      b.append();
      Server.settle(group);
      a.append();
      ReplicationWaits.Wait wait = await(ReplicationLevelsTest::all);
      Server.settle(group);
      assertReached(wait, "n0", "n1", "n2");
    }
  }

  @Test
  void acknowledgementsEndWhenNoWriteWaits() {
    a.append();
    await(ReplicationLevelsTest::all);
    Server.settle(group);
    IntStream.range(0, 6).forEach(i -> Server.round(group));
    a.append();
    b.receive(a.take(PushMessage.class).get(0));
    assertEquals(List.of(), b.take());
  }

  @Test
  void aFailedCommitIsNotAcknowledged() {
    a.append();
    ReplicationWaits.Wait wait = await(ReplicationLevelsTest::majority);
    b.store.beforeCommit(
        changes -> {
          throw new StoreException("full", null);
        });
    assertThrows(
        StoreException.class, () -> b.receive(a.take(Message.class).toArray(Message[]::new)));
    b.receive();
    Server.settle(group);
    assertTimesOut(wait, "n0");
  }

  @Test
  void aPeerWhoseAcknowledgementsAreLostConfirmsByItsDigest() {
    a.append();
    ReplicationWaits.Wait wait = await(ReplicationLevelsTest::all);
    a.outbox.removeIf(sent -> sent.to().equals(c.id) && sent.message() instanceof AckRequest);
    Server.settle(group);
    assertFalse(wait.result().toCompletableFuture().isDone());
    Server.round(group);
    assertReached(wait, "n0", "n1", "n2");
  }

  @Test
  void aValueThatAnotherNodeWroteCountsOnlyWhereItIs() {
    b.turn(batch -> batch.write(stamp -> new MaxCell(stamp, "high", 100)));
    Server.settle(List.of(a, b));
    assertTimesOut(await(ReplicationLevelsTest::all), "n0", "n1");
  }

  @Test
  void aPeerThatRestartedMustConfirmAgain() {
    a.append();
    Server.settle(group);
    Server.round(group);
    assertReached(await(ReplicationLevelsTest::all), "n0", "n1", "n2");
    a.gossip.peerUp("n2", "");
    assertTimesOut(await(ReplicationLevelsTest::all), "n0", "n1");
  }

  @Test
  void configuredNodesCountBeforeTheyAreMet() {
    configured = 7;
    a.append();
    ReplicationWaits.Wait wait = await(ReplicationLevelsTest::majority);
    Server.settle(group);
    assertTimesOut(wait, "n0", "n1", "n2");
  }
}
