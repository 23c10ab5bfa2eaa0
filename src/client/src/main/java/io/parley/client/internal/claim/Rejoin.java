package io.parley.client.internal.claim;

import io.parley.client.RefusedException;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.claim.Visit.Commit;
import io.parley.client.internal.claim.Visit.FailedException;
import io.parley.client.internal.http.Directory;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.write.Endpoint;
import java.time.Duration;
import java.util.List;

/**
 * Keeps a client's calls away from a node that a claim has had to pass over, until that node
 * reaches a majority again. There, a read would not find the winner, and a removal would not
 * release the key.
 *
 * @param absent an element that the caller may write, and that does not exist
 */
record Rejoin(Nodes nodes, Endpoint endpoint, Element absent) {
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** Does nothing if the node is passed over already. */
  void start() {
    Directory directory = nodes.calls().directory();
    String node = endpoint.route().node();
    if (!node.isEmpty() && directory.passOver(node)) {
      Threads.startVirtual(
          () -> {
            try {
              while (!nodes.isClosed() && !hasRejoined()) {
                nodes.awaitClose(PAUSE);
              }
            } finally {
              directory.readmit(node);
            }
          });
    }
  }

  /** The removal writes nothing, but waits until the node has exchanged writes with a majority. */
  private boolean hasRejoined() {
    try {
      return Visit.inBackground(nodes, endpoint)
          .write(List.of(absent.removing(Condition.NONE)), Ledger.MAJORITY)
          .filter(Commit::hasReachedLevel)
          .isPresent();
    } catch (FailedException e) {
      return false;
    } catch (RefusedException e) {
      // This client can no longer find out.
      return true;
    }
  }
}
