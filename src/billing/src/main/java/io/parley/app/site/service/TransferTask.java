package io.parley.app.site.service;

import io.parley.app.site.service.link.Link;
import io.parley.concurrent.SerialTask;
import io.parley.node.Component;
import io.parley.node.Platform;
import io.parley.node.erasure.ErasureStep;
import io.parley.node.error.ParleyException;
import java.util.List;

/** Runs {@link Transfers} at a node. */
public final class TransferTask {
  private static final System.Logger LOG = System.getLogger(TransferTask.class.getName());

  private TransferTask() {}

  public static Component component(Transfers transfers, LinkPorts ports, Platform node) {
    // Readiness reports an unavailable store.
    SerialTask task =
        new SerialTask(
            node.executor(),
            transfers::supervise,
            e -> LOG.log(System.Logger.Level.DEBUG, "The links will be checked again", e));
    return new Component("links")
        .committed(transfers::committed)
        .senders(transfers::senderBeyond)
        .rewriters(transfers::rewritingSender)
        .sites(transfers::lacking)
        .tick(task::ask)
        .work(
            () -> {
              transfers.supervise();
              return false;
            })
        .erasure(erasureStep(transfers))
        .warnings(() -> transfers.link().map(Link::warnings).orElse(List.of()))
        .stop(
            deadline -> {
              task.stop(deadline);
              transfers.stop();
              ports.close().run();
            });
  }

  private static ErasureStep erasureStep(Transfers transfers) {
    return ErasureStep.until(
        ErasureStep.Stage.OUTSIDE,
        "copies",
        "The node is looking for copies from other sites that arrived together with the erasure.",
        erasure -> {
          try {
            return transfers.eraseLateCopies(erasure);
          } catch (ParleyException e) {
            LOG.log(System.Logger.Level.DEBUG, "Late copies will be erased later", e);
            return false;
          }
        });
  }
}
