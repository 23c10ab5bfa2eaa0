package io.parley.node.monitor;

import io.parley.gossip.ClockStatus;
import io.parley.gossip.Fork;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.NodeReport;
import io.parley.gossip.Peer;
import io.parley.hazelcast.HazelcastTransport;
import io.parley.node.writer.GroupCommit;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Writer;
import io.parley.persistence.admin.StoredSettings;
import io.parley.replica.StoreException;
import io.parley.text.internal.Warning;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** What keeps a node from being ready, in sentences for an administrator. */
public final class ReadinessProblems {
  private static final String SET_CLOCK = ". Set this machine's clock, and keep it right with NTP";

  private ReadinessProblems() {}

  static List<String> of(
      Writer writer, HazelcastTransport transport, StoredSettings database, NodeClock clock) {
    List<String> problems = new ArrayList<>();
    GossipStatus status = writer.status();
    // First, because peers are told only the first problem.
    Optional.ofNullable(writer.draining()).ifPresent(problems::add);
    if (!transport.joined()) {
      problems.add(
          "hazelcast: this node's member is not running. If that lasts, look for the cause in the server's log, and restart the node");
    } else if (transport.secondOfItsId()) {
      problems.add(GroupCommit.duplicateId(writer.state().current().node()));
    } else if (!status.writable()) {
      problems.add(GroupCommit.NOT_JOINED);
    }
    if (status.hasNoRoomFor(writer.state().current())) {
      problems.add(GroupCommit.NO_ROOM);
    }
    if (transport.deafness() != null) {
      problems.add(
          "hazelcast: messages cannot be read, deploy the application again: "
              + transport.deafness());
    }
    Optional.ofNullable(writer.failure())
        .map(text -> text + ". Check the database and its disk, and see the server's log")
        .ifPresent(problems::add);
    try {
      database.all();
    } catch (StoreException e) {
      problems.add(
          "database: "
              + e.getMessage()
              + ". Check that the database runs and can be reached, and that its disk has room");
    }
    status
        .forks()
        .forEach(
            (peer, forks) ->
                forks.stream()
                    .filter(fork -> status.contradicted().contains(fork.origin()))
                    .forEach(fork -> problems.add(text(peer, fork))));
    NodeClock.fault(clock.time()).map(text -> text + SET_CLOCK).ifPresent(problems::add);
    if (hasPeers(status)) {
      problems.addAll(of(status.clock()));
    }
    return problems;
  }

  /** Warnings that do not affect readiness. */
  static List<Warning> warnings(GossipStatus status, HazelcastTransport transport) {
    List<Warning> warnings = new ArrayList<>();
    List<String> missed = transport.missed();
    if (!missed.isEmpty()) {
      warnings.add(
          new Warning(
              "node-alone",
              "hazelcast: alone, though parley.hazelcast.members has "
                  + missed
                  + "; check that they run, and have the same cluster secret and cluster name"));
    }
    if (!transport.splitFrom().isEmpty()) {
      warnings.add(
          new Warning(
              "gossip-split",
              "gossip: takes nothing from %s, because an administrator split the cluster (splitFrom)"
                  .formatted(new TreeSet<>(transport.splitFrom()))));
    }
    warnings.addAll(pauses(status.paused(), status.peers()));
    if (!hasPeers(status)) {
      of(status.clock()).forEach(text -> warnings.add(new Warning("clock-wrong", text)));
    }
    status
        .incompatible()
        .forEach(one -> warnings.add(new Warning("protocol-incompatible", "protocol: " + one)));

    // A fork makes this node unready only if its peers outvote it; see Gossip.contradicted.
    // Every other fork is a warning. For example, two nodes that disagree have one vote
    // each, and both stay ready.
    status
        .forks()
        .forEach(
            (peer, forks) ->
                forks.stream()
                    .filter(fork -> !status.contradicted().contains(fork.origin()))
                    .forEach(fork -> warnings.add(new Warning("fork", text(peer, fork)))));
    return warnings;
  }

  /** A pause outlasts a restart, so it is easy to forget. */
  static List<Warning> pauses(boolean pausedHere, List<Peer> peers) {
    List<Warning> warnings = new ArrayList<>();
    if (pausedHere) {
      warnings.add(
          new Warning(
              "gossip-paused",
              "gossip: paused at this node, so its writes spread only when a peer asks, and peers that are paused too appear unreachable. To resume, run parley gossip set --no-paused"));
    }
    for (Peer peer : peers) {
      if (peer.state() == Peer.State.LIVE && peer.report().filter(NodeReport::paused).isPresent()) {
        warnings.add(
            new Warning(
                "peer-paused",
                "gossip: paused at %s, so its writes spread only when a peer asks. To resume, run parley gossip set --no-paused there"
                    .formatted(peer.node())));
      }
    }
    return warnings;
  }

  /**
   * Whether a wrong clock is a problem, and not just a warning. Without peers, nobody refuses this
   * node's timestamps.
   */
  private static boolean hasPeers(GossipStatus status) {
    return status.peers().stream().anyMatch(peer -> peer.state() != Peer.State.REMOVED);
  }

  static String text(String peer, Fork fork) {
    return "fork: the history of %s is not the one that %s has, at version %d: here %s, there %s"
            .formatted(fork.origin(), peer, fork.version(), fork.here().hex(), fork.there().hex())
        + "; GET /replica/forks lists what only this node has. To resolve it, follow the guide to forks";
  }

  static List<String> of(ClockStatus clock) {
    List<String> problems = new ArrayList<>();
    if (clock.outlier()) {
      problems.add(
          "clock: this node's is "
              + apart(clock.offset())
              + " those of most live nodes; it uses their time until its clock is fixed"
              + SET_CLOCK);
    }
    clock
        .written()
        .ifPresent(
            micros ->
                problems.add(
                    "clock: this node wrote timestamps that are "
                        + apart(micros)
                        + " its clock now; other nodes skip its writes until that time has"
                        + " come. To end the wait, see Correcting timestamps in the guide to operations."
                        + " If the clock was ahead for over a day, entries with an age limit may have expired early"));
    return problems;
  }

  /**
   * Formats an offset as "PT2H ahead of" or "PT2H behind". Uses whole seconds, because digests take
   * time to arrive.
   */
  static String apart(long micros) {
    return Duration.of(Math.abs(micros), ChronoUnit.MICROS).truncatedTo(ChronoUnit.SECONDS)
        + (micros < 0 ? " behind" : " ahead of");
  }
}
