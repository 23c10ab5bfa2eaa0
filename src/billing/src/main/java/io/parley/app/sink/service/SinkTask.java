package io.parley.app.sink.service;

import io.parley.concurrent.SerialTask;
import io.parley.node.Component;
import io.parley.node.Metrics;
import io.parley.node.Platform;
import io.parley.node.erasure.ErasureStep;
import java.util.List;

/** Runs the sinks at a node. */
public final class SinkTask {
  private static final System.Logger LOG = System.getLogger(SinkTask.class.getName());

  private SinkTask() {}

  public static Component component(Sinks sinks, SinkPorts ports, Platform node) {
    // Readiness reports an unavailable store.
    SerialTask task =
        new SerialTask(
            node.executor(),
            sinks::supervise,
            e -> LOG.log(System.Logger.Level.DEBUG, "The sinks will be checked again", e));
    return new Component("sinks")
        .metrics(all -> register(all, sinks))
        .tick(task::ask)
        .work(
            () -> {
              sinks.supervise();
              return false;
            })
        .erasure(
            ErasureStep.until(
                ErasureStep.Stage.OUTSIDE,
                "sinks",
                "The node is deleting rows from the tables of sinks. Its status names a sink that fails.",
                sinks::hasApplied))
        .rereading(sinks::mayReread)
        .warnings("sink-problem", sinks::warnings)
        .stop(
            deadline -> {
              task.stop(deadline);
              sinks.stop();
              ports.close();
            });
  }

  /** Names no sink, so that the alert works whatever the scraper's rights are. */
  private static void register(Metrics metrics, Sinks sinks) {
    metrics.gauge(
        "parley.sinks.failing",
        "Sinks that cannot deliver or erase, or that this node cannot serve",
        sinks::warnings,
        List::size);
  }
}
