package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.gossip.ForkWorld.Node;
import io.parley.merkle.Hash;
import io.parley.replica.ForkedWrite;
import io.parley.replica.ForkedWrite.Action;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The resolution of a fork in which both sides have written to series of checkpoints. */
class SeriesForkTest {
  private static void save(WriteBatch batch, String series, String id) {
    Checkpoints.open(batch, series, id, new TreeSet<>(Set.of("web")), Duration.ofHours(1), false);
    Checkpoints.submit(batch, id, "web", 1, new StateHead(1, Hash.sha256(new byte[1])));
  }

  @Test
  void theGivenUpSideLosesItsCheckpointsAndItsRemovalsStayInTheirSeries() {
    ForkWorld world = new ForkWorld(1, 3);
    Node forked = world.nodes.get(0);
    Origin origin = forked.gossip.state().current();
    forked.write(batch -> save(batch, "shop", "shop-1"));
    forked.write(batch -> save(batch, "shop", "shop-2"));
    world.awaitEqual(world.nodes);
    ForkDisk backup = forked.disk.copy();
    forked.write(batch -> save(batch, "mailer", "x"));
    world.awaitEqual(world.nodes);
    world.isolate(forked);
    forked.restart(backup);
    forked.write(batch -> save(batch, "shop", "x"));
    forked.write(batch -> Checkpoints.end(batch, "x"));
    forked.write(batch -> Checkpoints.end(batch, "shop-1"));
    forked.write(batch -> save(batch, "shop", "shop-3"));
    world.isolate();
    world.nodes.forEach(world::awaitFork);

    List<ForkedWrite> listed = forked.compare(origin).list(0, 100, Long.MAX_VALUE).items();
    forked.resolve(ForkResolver.Request.of(origin));
    world.awaitEqual(world.nodes);

    assertEquals(
        List.of(Action.REWRITE, Action.REWRITE, Action.DROP, Action.DROP),
        listed.stream().map(ForkedWrite::action).toList());
    for (Node node : world.nodes) {
      List<Checkpoint> left = Checkpoint.all(node.gossip.state().checkpoints());
      assertEquals(
          List.of("mailer: x", "shop: shop-2"),
          left.stream().map(one -> one.series() + ": " + one.id()).toList());
      assertTrue(left.stream().allMatch(Checkpoint::complete));
    }
  }
}
