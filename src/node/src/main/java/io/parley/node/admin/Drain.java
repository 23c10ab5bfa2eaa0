package io.parley.node.admin;

import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Gossip;
import io.parley.gossip.Peer;
import io.parley.node.checkpoint.KeptStates;
import io.parley.node.checkpoint.NodeCheckpoints;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Writer;
import io.parley.replica.HeaderCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a node for its removal: stops its writes, and waits until every peer has all that it
 * holds. What live peers write after the drain began does not count, or a drain in a busy cluster
 * would never end.
 *
 * <p>Thread-safe, because only the writer's thread touches the fields.
 */
public final class Drain {
  private static final String DRAINING = "drain: this node takes no writes; use another node";

  /** Peers recognise this text in the node's report, so it must not change. */
  static final String DRAINED = "drain: this node takes no writes, and its peers have all its data";

  /** Time for the peers to confirm again, and to receive a report with {@link #DRAINED}. */
  private static final int CONFIRMING_TICKS = 3;

  private final Writer writer;
  private final NodeCheckpoints checkpoints;
  private final NodeClock clock;

  /** The replica's state when the drain began; null while there is no drain. */
  private @Nullable ReplicaState start;

  /** For how many ticks in a row the peers have had everything. */
  private int completeTicks;

  /** Creates a drain that has not started. */
  public Drain(Writer writer, NodeCheckpoints checkpoints, NodeClock clock) {
    this.writer = writer;
    this.checkpoints = checkpoints;
    this.clock = clock;
  }

  /** Starts the drain, unless it has started. No local write commits after this completes. */
  public CompletionStage<DrainView> start() {
    return writer.control(
        gossip -> {
          if (start == null) {
            start = gossip.state();
            completeTicks = 0;
            writer.draining(DRAINING);
          }
          return view(gossip);
        });
  }

  /** Takes writes again. */
  public CompletionStage<DrainView> cancel() {
    return writer.control(
        gossip -> {
          start = null;
          writer.draining(null);
          return view(gossip);
        });
  }

  /** The current progress. */
  public CompletionStage<DrainView> progress() {
    return writer.control(this::view);
  }

  /** Polls the peers during a drain. Call once a second. */
  public void tick() {
    if (writer.draining() != null) {
      writer.tell(this::poll);
    }
  }

  private void poll(Gossip gossip) {
    if (start != null) {
      boolean complete = waitingFor(gossip, start).isEmpty();
      completeTicks = complete ? Math.min(completeTicks + 1, CONFIRMING_TICKS) : 0;
      writer.draining(complete ? DRAINED : DRAINING);
      gossip.pollPeers(clock.read());
    }
  }

  private DrainView view(Gossip gossip) {
    if (start == null) {
      return new DrainView(DrainView.State.SERVING, List.of());
    }
    List<String> waiting = waitingFor(gossip, start);
    if (waiting.isEmpty() && completeTicks < CONFIRMING_TICKS) {
      waiting.add("peers: the final confirmation takes a few seconds");
    }
    return new DrainView(
        waiting.isEmpty() ? DrainView.State.DRAINED : DrainView.State.DRAINING, waiting);
  }

  /** Lists the reasons why this node is not safe to remove yet. The caller may add to the list. */
  private List<String> waitingFor(Gossip gossip, ReplicaState atStart) {
    List<String> waiting = new ArrayList<>();
    List<Peer> peers = gossip.peers().stream().filter(Peer::expected).toList();
    if (peers.isEmpty()) {
      waiting.add("peers: there are none, so this node has the only copy of its data");
    }
    if (writer.doubtful()) {
      waiting.add("database: the outcome of the last commit is unknown");
    }
    Set<String> live =
        peers.stream().filter(PeerView::isLagKnown).map(Peer::node).collect(Collectors.toSet());
    VersionVector versions = requiredVersions(gossip.state(), atStart, live);
    Set<StateHead> states = requiredStates(gossip.state(), versions);
    Set<String> holders = states.isEmpty() ? live : checkpoints.holders(states);
    Set<String> forked = gossip.forks().keySet();
    for (Peer peer : peers) {
      String node = peer.node();
      long lag = peer.known().lacks(versions);
      if (!live.contains(node)) {
        waiting.add(node + ": unreachable; start or reconnect it, or remove it from the peers");
      } else if (forked.contains(node)) {
        waiting.add(
            node + ": has a different history (fork); resolve it first, see GET /replica/forks");
      } else if (lag > 0) {
        waiting.add(node + ": lags by " + lag + (lag == 1 ? " write" : " writes"));
      } else if (!holders.contains(node)) {
        waiting.add(node + ": has not confirmed all checkpoint states");
      }
    }
    return waiting;
  }

  /**
   * Returns the writes that the peers must have: all from before the drain, and the later ones of
   * nodes that are not live peers. A live peer passes its later writes on itself, whereas this node
   * may hold the only reachable copy of the others.
   */
  private static VersionVector requiredVersions(
      ReplicaState now, ReplicaState atStart, Set<String> live) {
    var later = now.version().above(atStart.version());
    later.keySet().removeIf(origin -> live.contains(origin.node()));
    return atStart.version().merge(VersionVector.of(later));
  }

  /**
   * Returns the states whose bytes the peers must have. States are copied separately from the cells
   * that name them, so the versions do not cover them. A state counts if a cell up to these
   * versions names it, and this node holds its bytes or wrote that cell.
   */
  private Set<StateHead> requiredStates(ReplicaState now, VersionVector versions) {
    Set<StateHead> held = new HashSet<>(checkpoints.held());
    Set<StateHead> wanted = new HashSet<>(Checkpoints.states(now.checkpoints()));
    Set<StateHead> required = new HashSet<>();
    for (String id : now.checkpoints().ids()) {
      for (var cell : now.checkpoints().of(id)) {
        if (cell instanceof HeaderCell header
            && header.version() <= versions.get(header.origin())) {
          StateHead head = new StateHead(header.size(), header.root());
          // A state that was just submitted here may not be listed as held yet.
          if (held.contains(head) || header.origin().equals(now.current())) {
            required.add(head);
          }
        }
      }
    }
    // Only the states of checkpoints that are still kept matter.
    required.retainAll(wanted);
    // Consumer groups save states too. This node had all bytes of the latest states in a cell that
    // it wrote itself, even if they are not listed as held yet.
    for (KeptStates.Kept cell : checkpoints.kept().cells()) {
      Stamp stamp = cell.stamp();
      if (stamp.version() <= versions.get(stamp.origin())) {
        cell.all().stream().filter(held::contains).forEach(required::add);
        if (stamp.origin().equals(now.current())) {
          required.addAll(cell.latest());
        }
      }
    }
    return required;
  }
}
