package io.parley.run;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Waits for started nodes to become ready, and prints their progress. It fails if a node exits,
 * refuses to start, or makes no progress within the deadline.
 */
final class StartupWatch {
  private static final Duration REPORT_EVERY = Duration.ofSeconds(5);

  private final RunSettings settings;
  private final BooleanSupplier stopping;

  /** While {@code stopping} is true, a node that exits is no failure. */
  StartupWatch(RunSettings settings, BooleanSupplier stopping) {
    this.settings = settings;
    this.stopping = stopping;
  }

  /** Waits until each of the given nodes is ready, saying every few seconds how far they are. */
  void awaitReady(List<NodeProcess> awaited) throws InterruptedException, RunFailure {
    long start = System.nanoTime();
    long reported = start;
    Duration deadline = settings.deadline();
    Map<String, String> lastProgress = new HashMap<>();
    while (true) {
      List<NodeProcess.State> states = awaited.stream().map(NodeProcess::state).toList();
      Duration taken = Duration.ofNanos(System.nanoTime() - start);
      if (states.stream().allMatch(NodeProcess.State.READY::equals)) {
        awaited.forEach(NodeProcess::redeployApplications);
        System.out.println("Ready after " + taken.toSeconds() + " s.");
        return;
      }
      for (int i = 0; i < states.size(); i++) {
        if (states.get(i) == NodeProcess.State.ENDED) {
          endedEarly(awaited.get(i));
        } else if (states.get(i) == NodeProcess.State.REFUSED && !stopping.getAsBoolean()) {
          throw new RunFailure(awaited.get(i).refusal());
        } else if (taken.compareTo(deadline) > 0 && states.get(i) != NodeProcess.State.READY) {
          System.out.println(awaited.get(i).tail());
          throw new RunFailure(
              "%s is still %s after %d s; see %s, or raise %s"
                  .formatted(
                      awaited.get(i).id(),
                      name(states.get(i)),
                      taken.toSeconds(),
                      awaited.get(i).log(),
                      RunSettings.DEADLINE));
        }
      }
      if (System.nanoTime() - reported >= REPORT_EVERY.toNanos()) {
        reported += REPORT_EVERY.toNanos();
        System.out.println(progress(taken, awaited, states));
        for (NodeProcess node : awaited) {
          String now = node.progress().orElse(null);
          if (now != null && !now.equals(lastProgress.put(node.id(), now))) {
            System.out.println("        " + node.id() + " is catching up: " + now);
            // A large log can take hours, so only the time without progress counts.
            deadline = taken.plus(settings.deadline());
          }
        }
      }
      Cluster.pause();
    }
  }

  private void endedEarly(NodeProcess node) throws InterruptedException, RunFailure {
    // Ctrl-C reaches the nodes and the launcher together, so give the shutdown hook time to run.
    Cluster.pause();
    if (!stopping.getAsBoolean()) {
      System.out.println(node.tail());
      throw new RunFailure(
          node.id()
              + " ended by itself, exit code "
              + node.process().exitValue()
              + "; see "
              + node.log());
    }
  }

  private static String progress(
      Duration taken, List<NodeProcess> nodes, List<NodeProcess.State> states) {
    return "%4d s  ".formatted(taken.toSeconds())
        + IntStream.range(0, nodes.size())
            .mapToObj(i -> nodes.get(i).id() + " " + name(states.get(i)))
            .collect(Collectors.joining(", "));
  }

  private static String name(NodeProcess.State state) {
    return state.name().toLowerCase(Locale.ROOT);
  }
}
