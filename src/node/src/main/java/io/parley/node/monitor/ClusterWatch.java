package io.parley.node.monitor;

import io.parley.crdt.Origin;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Incompatible;
import io.parley.gossip.Peer;
import io.parley.persistence.admin.ClusterEvent;
import io.parley.persistence.admin.ClusterEvent.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Detects changes between two checks of the cluster: nodes that joined or left, wrong clocks, forks
 * and this node's readiness. For one thread at a time.
 */
final class ClusterWatch {
  /** The prefix of the "not joined yet" problem, which every node has briefly at startup. */
  private static final String JOINING = "node:";

  /** How long joining may take before it is reported as a problem. */
  private static final long JOINING_MICROS = TimeUnit.SECONDS.toMicros(30);

  /** How long a fork is remembered. A fork briefly disappears whenever it is checked again. */
  private static final long FORK_MICROS = TimeUnit.MINUTES.toMicros(10);

  private static final int MAX_FORKS = 1024;

  private final Consumer<ClusterEvent> events;
  private final Map<String, Presence> peers = new HashMap<>();
  private final Set<String> disagreeing = new HashSet<>();

  /** When each reported fork was last seen, by peer and origin. */
  private final Map<Forked, Long> forks = new HashMap<>();

  private Set<Incompatible> incompatible = Set.of();
  private Origin current;
  private long started = -1;
  private boolean outlier;
  private boolean ready;

  /** The subject of the last reported problem. */
  private String lastSubject = "";

  private long micros;

  /**
   * @param events receives the events in order
   * @param own the origin under which this node began to write when it was started
   */
  ClusterWatch(Consumer<ClusterEvent> events, Origin own) {
    this.events = events;
    this.current = own;
  }

  /**
   * Checks for changes and reports them.
   *
   * @param time microseconds since the epoch
   * @param own the origin under which this node writes
   * @param problems what keeps it from being ready
   */
  void look(
      long time, Origin own, List<NodeView> others, GossipStatus status, List<String> problems) {
    micros = time;
    if (started < 0) {
      started = time;
      report(Kind.STARTED, own.node(), own.node() + " has started");
    }
    if (!current.equals(own)) {
      report(
          Kind.INCARNATION,
          own.node(),
          own.node()
              + " started a new incarnation: its database lacks writes, or its peers could not confirm that it has all");
      current = own;
    }
    others.forEach(this::peer);
    peers.keySet().retainAll(others.stream().map(NodeView::node).toList());
    versions(status);
    forks(status);
    clocks(own.node(), status);
    readiness(own.node(), problems, time - started);
  }

  private void report(Kind kind, String node, String text) {
    events.accept(new ClusterEvent(0, micros, kind, node, text));
  }

  private void peer(NodeView peer) {
    String node = peer.node();
    Presence before = peers.put(node, peer.presence());
    if (before == peer.presence()) {
      return;
    }
    if (peer.presence() == Presence.LIVE) {
      report(
          before == null ? Kind.JOINED : Kind.BACK,
          node,
          node + (before == null ? " joined" : " is reachable again"));
    } else if (before != null) {
      // Report nothing for a peer that was gone before this node started.
      switch (peer.presence()) {
        case GONE -> report(Kind.LEFT, node, node + " is unreachable: disconnected");
        case SILENT -> report(Kind.SILENT, node, node + " is unreachable: not responding");
        default -> report(Kind.REMOVED, node, node + " was removed");
      }
    }
  }

  private void versions(GossipStatus status) {
    Set<Incompatible> now = Set.copyOf(status.incompatible());
    now.stream()
        .filter(one -> !incompatible.contains(one))
        .forEach(one -> report(Kind.INCOMPATIBLE, one.node(), "protocol: " + one));
    incompatible = now;
  }

  private void forks(GossipStatus status) {
    forks.values().removeIf(seen -> micros - seen > FORK_MICROS);
    status
        .forks()
        .forEach(
            (peer, some) ->
                some.forEach(
                    fork -> {
                      Forked forked = new Forked(peer, fork.origin());
                      if (forks.size() < MAX_FORKS || forks.containsKey(forked)) {
                        if (forks.put(forked, micros) == null) {
                          report(
                              Kind.FORK, fork.origin().node(), ReadinessProblems.text(peer, fork));
                        }
                      }
                    }));
  }

  private void clocks(String self, GossipStatus status) {
    if (status.clock().outlier() != outlier) {
      outlier = !outlier;
      clock(
          self,
          outlier,
          outlier
              ? ReadinessProblems.apart(status.clock().offset())
                  + " those of most live nodes, so it uses their time"
              : "with those of most live nodes");
    }
    for (Peer peer : status.peers()) {
      boolean wrong = !peer.clock().agrees();
      // A silent peer does not report its clock, which may still be wrong.
      if (wrong != disagreeing.contains(peer.node()) && peer.clock().offset().isPresent()) {
        clock(
            peer.node(),
            wrong,
            wrong
                ? ReadinessProblems.apart(peer.clock().offset().getAsLong())
                    + " the time that "
                    + self
                    + " goes by"
                : "with the others");
        if (wrong) {
          disagreeing.add(peer.node());
        } else {
          disagreeing.remove(peer.node());
        }
      }
    }
    disagreeing.retainAll(status.peers().stream().map(Peer::node).toList());
  }

  private void clock(String node, boolean wrong, String how) {
    report(
        wrong ? Kind.CLOCK_WRONG : Kind.CLOCK_RIGHT,
        node,
        "The clock of " + node + (wrong ? " is " : " agrees again ") + how);
  }

  /**
   * Reports that the node has become ready, or has a new first problem. A problem counts as the
   * same one while its <b>subject</b> stays the same, which is the text before its colon, such as
   * "clock".
   */
  private void readiness(String self, List<String> problems, long sinceStart) {
    if (problems.isEmpty()) {
      if (!ready) {
        report(Kind.READY, self, self + " is ready");
      }
      ready = true;
      lastSubject = "";
      return;
    }
    ready = false;
    String problem = problems.get(0);
    boolean expected = problem.startsWith(JOINING) && sinceStart < JOINING_MICROS;
    if (!expected && !subject(problem).equals(lastSubject)) {
      report(Kind.NOT_READY, self, self + " is not ready: " + problem);
      lastSubject = subject(problem);
    }
  }

  private static String subject(String text) {
    int colon = text.indexOf(':');
    return colon < 0 ? text : text.substring(0, colon);
  }

  private record Forked(String peer, Origin origin) {}
}
