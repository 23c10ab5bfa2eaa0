package io.parley.node;

import java.time.Duration;
import java.util.List;

/**
 * Takes a node's components through its life cycle. They stop in the reverse order of the list, and
 * take every other step in its order. Thread-safe.
 */
final class Components {
  private static final System.Logger LOG = System.getLogger(Components.class.getName());

  private final List<Component> all;

  Components(Component... all) {
    this.all = List.of(all);
  }

  /**
   * Registers all metrics, and then starts each component. The first failure is thrown: later
   * components do not start, and earlier ones are not stopped.
   */
  void start(Metrics metrics) {
    all.forEach(one -> one.metrics.accept(metrics));
    all.forEach(one -> one.start.run());
  }

  void tick() {
    all.forEach(one -> one.tick.run());
  }

  List<String> problems() {
    return all.stream().flatMap(one -> one.problems.get().stream()).toList();
  }

  List<String> warnings() {
    return all.stream().flatMap(one -> one.warnings.get().stream()).toList();
  }

  /**
   * Stops each component. A failure must not skip the others, or a port, threads and their classes
   * would leak.
   *
   * @param deadline how long each component may wait for its work to end
   */
  void stop(Duration deadline) {
    // No lambda: Payara loads no classes during undeployment.
    for (int i = all.size() - 1; i >= 0; i--) {
      Component one = all.get(i);
      try {
        one.stop.accept(deadline);
      } catch (RuntimeException | LinkageError e) {
        LOG.log(
            System.Logger.Level.WARNING, "Ending " + one.name + " failed; shutdown continues", e);
      }
    }
  }
}
