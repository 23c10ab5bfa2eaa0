package io.parley.gossip;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A {@link StreamWorld} in which two applications take checkpoints in series, beside those without
 * one. Now and then a node removes all that have none.
 */
@NullMarked
final class SeriesWorld extends StreamWorld {
  static final List<String> SERIES_REACHED =
      List.of("series complete", "one id in two series", "series outlived a shared removal");

  SeriesWorld(long seed) {
    super(seed);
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
    if (node.up() && random.nextInt(20) == 0) {
      node.ask(CheckpointWorkload.removalOfAll());
    } else if (node.up()) {
      boolean inSeries = random.nextInt(4) > 0;
      node.ask(
          CheckpointWorkload.in(inSeries ? any(List.of("shop", "mailer")) : null, node, world));
    }
    world.after(random.nextInt(120_000), this::checkpoint);
  }
}
