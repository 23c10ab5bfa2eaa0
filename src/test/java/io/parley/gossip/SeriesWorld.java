package io.parley.gossip;

import io.parley.replica.BarrierCell;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A {@link StreamWorld} in which two applications take checkpoints in series, beside those without
 * one. Its older nodes are those of the last release, and remove what they can.
 */
@NullMarked
final class SeriesWorld extends StreamWorld {
  static final List<String> SERIES_REACHED =
      List.of(
          "series complete",
          "series gated",
          "one id in two series",
          "series outlived a shared removal",
          "series outlived an older node's removal");

  SeriesWorld(long seed) {
    super(seed);
  }

  @Override
  ProtocolVersions older() {
    return ProtocolVersions.upTo(BarrierCell.SERIES_SINCE - 1);
  }

  @Override
  SimulatedWorld.Outcome run() {
    world.after(1, this::checkpoint);
    return super.run();
  }

  private void checkpoint() {
    if (world.network().healed()) {
      return;
    }
    SimulatedNode node = any(world.nodes());
    if (node.up() && !node.versions().include(BarrierCell.SERIES_SINCE)) {
      node.ask(CheckpointWorkload.removalOfAll());
    } else if (node.up()) {
      boolean inSeries = random.nextInt(4) > 0;
      node.ask(
          CheckpointWorkload.in(inSeries ? any(List.of("shop", "mailer")) : null, node, world));
    }
    world.after(random.nextInt(120_000), this::checkpoint);
  }
}
