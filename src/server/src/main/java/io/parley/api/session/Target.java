package io.parley.api.session;

import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.route.ParleyHeader;
import io.parley.api.text.Quoted;
import io.parley.crdt.Origin;
import io.parley.node.NodeStatus;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Checks the header {@code Parley-Target}, which binds a request to one node. A client uses it for
 * a retry, because only the node that took a write knows its idempotency key.
 */
@NullMarked
public final class Target {
  /**
   * The value is a node id or an origin. An origin stops matching if the node loses its database,
   * and with it the keys.
   */
  static final String HEADER = ParleyHeader.TARGET.label();

  /** The response header with this node's origin. */
  static final String SERVED_BY = "Parley-Served-By";

  private Target() {}

  /** Why this node must not serve a request for the target; empty if it may. */
  public static Optional<Problem> problem(String target, NodeStatus node) {
    // Read this before the origin. Joining the cluster may give the node a new origin, so in the
    // other order an outdated origin could pass as final.
    boolean joined = node.joined();
    Origin self = node.state().current();
    if (target.equals(self.node())) {
      return Optional.empty();
    }
    if (target.equals(self.toString())) {
      return joined
          ? Optional.empty()
          : Optional.of(
              Problem.of(
                  ProblemKind.REPLICATION,
                  HEADER + ": this node has not joined, so its origin may change; try again"));
    }
    String got = HEADER + ": got " + Quoted.of(target);
    return Optional.of(
        isWellFormed(target)
            ? Problem.of(
                    ProblemKind.WRONG_NODE,
                    got + ", but this is " + self + "; send the request to that node's own address")
                // A balancer may give the next connection to the right node.
                .with("Connection", "close")
            : Problem.of(ProblemKind.INVALID_REQUEST, got + ", want one node id or origin"));
  }

  private static boolean isWellFormed(String target) {
    try {
      Origin.requireNodeId(target.contains("~") ? Origin.parse(target).node() : target);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
