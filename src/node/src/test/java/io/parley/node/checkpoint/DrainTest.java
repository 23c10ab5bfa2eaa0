package io.parley.node.checkpoint;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.node.admin.Drain;
import io.parley.node.admin.DrainView;
import io.parley.node.checkpoint.CheckpointNodes.Member;
import io.parley.node.checkpoint.CheckpointService.OpeningRequest;
import io.parley.node.error.ReplicationException;
import io.parley.node.writer.NodeClock;
import io.parley.replica.Replicas;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drains one of two nodes that have databases and exchange checkpoint states. */
class DrainTest {
  private CheckpointNodes nodes;
  private Member leaving;
  private Member peer;
  private Drain drain;

  @BeforeEach
  void start(@TempDir Path folder) {
    nodes = new CheckpointNodes(folder, "n1", "n2");
    leaving = nodes.node("n1");
    peer = nodes.node("n2");
    drain =
        new Drain(leaving.writer, leaving.checkpoints, new NodeClock(() -> Replicas.NOW, () -> 0));
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void waitsForAPeerThatIsUnreachableOrCannotCommit() {
    leaving.away(true);
    append(leaving);
    drain.start().toCompletableFuture().join();
    assertWaitsFor("n2: unreachable");

    peer.cells.before(DrainTest::fullDisk);
    leaving.away(false);
    assertWaitsFor("n2: lags by 1 write");

    peer.cells.before(() -> {});
    assertEquals(DrainView.State.DRAINED, afterSomeTicks().state());
    assertEquals(1, peer.writer.state().entries());

    append(peer);
    assertEquals(DrainView.State.DRAINED, progress().state(), "a live peer's writes do not count");
  }

  @Test
  void waitsForTheBytesOfStates() {
    byte[] state = CheckpointNodes.bytes(1, 200_000);
    peer.chunks.before(DrainTest::fullDisk);
    leaving.open("c", false, "n1");
    leaving.submit("c", "n1", 1, state);
    drain.start().toCompletableFuture().join();
    assertWaitsFor("n2: has not confirmed all checkpoint states");

    peer.chunks.before(() -> {});
    assertEquals(DrainView.State.DRAINED, afterSomeTicks().state());
    leaving.away(true);
    assertArrayEquals(state, peer.read("c", "n1"));
  }

  @Test
  void waitsForTheStatesOfASeriesWhoseParticipantsAreNoNodes() {
    byte[] state = CheckpointNodes.bytes(1, 200_000);
    peer.chunks.before(DrainTest::fullDisk);
    leaving.commit(
        leaving
            .checkpoints
            .service()
            .opening(new OpeningRequest("shop-1", List.of("till"), null, null, "shop")));
    leaving.submit("shop-1", "till", 1, state);
    drain.start().toCompletableFuture().join();
    assertWaitsFor("n2: has not confirmed all checkpoint states");

    peer.chunks.before(() -> {});
    assertEquals(DrainView.State.DRAINED, afterSomeTicks().state());
    leaving.away(true);
    String latest = peer.checkpoints.service().latest("shop").orElseThrow().checkpoint().id();
    assertArrayEquals(state, peer.read(latest, "till"));
  }

  @Test
  void theLastNodeRefusesWritesUntilCancelledAndIsNeverSafeToStop() {
    leaving.writer.tell(gossip -> gossip.remove("n2"));
    drain.start().toCompletableFuture().join();
    assertInstanceOf(
        ReplicationException.class,
        assertThrows(CompletionException.class, () -> append(leaving)).getCause());
    assertWaitsFor("peers: there are none");

    assertEquals(DrainView.State.SERVING, drain.cancel().toCompletableFuture().join().state());
    append(leaving);
    assertEquals(1, leaving.writer.state().entries());
  }

  private void assertWaitsFor(String reason) {
    DrainView view = afterSomeTicks();
    assertEquals(DrainView.State.DRAINING, view.state());
    assertTrue(view.waitingFor().get(0).startsWith(reason), view::toString);
  }

  private DrainView afterSomeTicks() {
    for (int i = 0; i < 10; i++) {
      nodes.pass(Duration.ofSeconds(1));
      drain.tick();
      for (Member member : new Member[] {leaving, peer}) {
        member.writer.roundDue();
        member.writer.retryDue();
        member.checkpoints.beat();
      }
    }
    return progress();
  }

  private DrainView progress() {
    return drain.progress().toCompletableFuture().join();
  }

  private static void append(Member node) {
    node.writer.submit(batch -> batch.append("text/plain", new byte[1]), 1).join();
  }

  private static void fullDisk() {
    throw new IllegalStateException("No space left on device");
  }
}
