package io.parley.api;

import io.parley.api.guard.Scheduler;
import io.parley.api.session.ReplicationLevel;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Peer;
import io.parley.node.Node;
import io.parley.node.error.ParleyException;
import io.parley.replica.ReplicaState;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;

/**
 * Tracks which nodes have a write, using the versions that they report in each gossip round.
 * Thread-safe.
 */
@ApplicationScoped
public class Replication {
  private static final Duration LOOK_EVERY = Duration.ofMillis(20);

  /**
   * The nodes that have a write.
   *
   * @param enough whether the requested number was reached
   */
  record Holders(List<String> nodes, boolean enough) {
    /** Adds the node names to the response. Sets status 202 if there are too few. */
    Response in(Response answer) {
      Response.ResponseBuilder response =
          Response.fromResponse(answer).header(ReplicationLevel.HEADER, String.join(", ", nodes));
      return enough ? response.build() : response.status(Response.Status.ACCEPTED).build();
    }
  }

  private record AwaitedWrite(
      String self,
      VersionVector written,
      ReplicationLevel level,
      long end,
      CompletableFuture<Holders> holders) {}

  @Inject private Node node;

  @Inject private Scheduler scheduler;

  private final Queue<AwaitedWrite> waiting = new ConcurrentLinkedQueue<>();

  private Future<?> looks;

  @PostConstruct
  void start() {
    looks = scheduler.every(LOOK_EVERY, this::look);
  }

  /**
   * The nodes that have all of this node's writes so far. Completes when there are enough, or on
   * timeout.
   */
  CompletionStage<Holders> of(ReplicationLevel level) {
    ReplicaState state = node.state();
    String self = state.current().node();
    // Include all incarnations: a retried append may belong to an earlier one.
    VersionVector written = state.version().ofNode(self);
    AwaitedWrite one =
        new AwaitedWrite(
            self,
            written,
            level,
            System.nanoTime() + level.patience().toNanos(),
            new CompletableFuture<>());
    if (!isOver(one)) {
      waiting.add(one);
    }
    return one.holders();
  }

  private void look() {
    waiting.removeIf(this::isOver);
  }

  private boolean isOver(AwaitedWrite one) {
    List<String> holders = new ArrayList<>(List.of(one.self()));
    int nodes = 1;
    try {
      for (Peer peer : node.peers()) {
        if (peer.state() != Peer.State.REMOVED && peer.expected()) {
          nodes++;
          if (peer.known().covers(one.written())) {
            holders.add(peer.node());
          }
        }
      }
    } catch (ParleyException e) {
      // The node is stopping, so report the holders found so far.
      return one.holders().complete(new Holders(holders, false));
    }
    boolean enough = holders.size() >= one.level().count().applyAsInt(nodes);
    return (enough || System.nanoTime() - one.end() >= 0)
        && one.holders().complete(new Holders(holders, enough));
  }

  @PreDestroy
  void stop() {
    looks.cancel(false);
    look();
  }
}
