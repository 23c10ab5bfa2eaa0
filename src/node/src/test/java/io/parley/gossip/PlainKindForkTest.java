package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.gossip.ForkWorld.Node;
import io.parley.replica.ForkedWrite;
import io.parley.replica.ForkedWrite.Action;
import io.parley.replica.PlainCell;
import io.parley.replica.WriteBatch;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A fork with a kind of cell that declares no behavior. */
class PlainKindForkTest {
  private static void write(WriteBatch batch, String side) {
    batch.write(stamp -> new PlainCell(stamp, side, side));
    batch.write(stamp -> new PlainCell(stamp, "both", side));
  }

  @Test
  void itsCellsAreWrittenAgainUnlessTheOtherSideWins() {
    ForkWorld world = new ForkWorld(1, 3);
    Node forked = world.nodes.get(0);
    Origin origin = forked.gossip.state().current();
    forked.write(batch -> batch.append("a/b", new byte[] {1}));
    world.awaitEqual(world.nodes);
    ForkDisk backup = forked.disk.copy();
    forked.write(batch -> write(batch, "kept"));
    world.awaitEqual(world.nodes);
    world.isolate(forked);
    forked.restart(backup);
    forked.write(batch -> write(batch, "given up"));
    world.isolate();
    world.nodes.forEach(world::awaitFork);

    List<ForkedWrite> listed = forked.compare(origin).list(0, 100, Long.MAX_VALUE).items();
    forked.resolve(ForkResolver.Request.of(origin));
    world.awaitEqual(world.nodes);

    assertEquals(
        List.of(Action.REWRITE, Action.SUPERSEDED),
        listed.stream().map(ForkedWrite::action).toList());
    for (Node node : world.nodes) {
      assertEquals(
          List.of("both: kept", "given up: given up", "kept: kept"),
          node.disk.store.all(PlainCell.KIND).stream()
              .map(cell -> cell.name() + ": " + cell.text())
              .toList());
    }
  }
}
