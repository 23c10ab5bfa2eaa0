package io.parley.node.monitor;

import io.parley.crdt.VersionVector;
import io.parley.gossip.NodeReport;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A node of the cluster, this one or another, as this one sees it.
 *
 * @param self whether it is this one
 * @param heard when something was last heard from it, microseconds since the epoch; empty: never
 * @param report its latest report; empty if none has arrived
 * @param known its last reported version vector, plus its own later writes
 * @param lag what it lacked when it last reported its versions; {@link Lag#NONE} if it is not live
 */
public record NodeView(
    String node,
    boolean self,
    Presence presence,
    OptionalLong heard,
    Optional<NodeReport> report,
    VersionVector known,
    Lag lag) {

  /**
   * What a node lacks.
   *
   * @param versions how many writes
   * @param behind an upper bound on how long it has lacked the first of them
   */
  public record Lag(long versions, Duration behind) {
    /** The lag of a node that has everything. */
    public static final Lag NONE = new Lag(0, Duration.ZERO);
  }
}
