package io.parley.node.monitor;

import io.parley.concurrent.SerialTask;
import io.parley.crdt.VersionVector;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.NodeReport;
import io.parley.gossip.Peer;
import io.parley.gossip.internal.ErasureReport;
import io.parley.hazelcast.HazelcastTransport;
import io.parley.merkle.Hash;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Writer;
import io.parley.persistence.admin.ClusterEvent;
import io.parley.persistence.admin.StoredClusterEvents;
import io.parley.persistence.admin.StoredSettings;
import io.parley.replica.Digest;
import io.parley.replica.ReplicaState;
import io.parley.text.internal.Warning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Checks this node and its peers once a second, and caches the result for any number of readers. It
 * also collects the node's <b>problems</b>, which keep it from being ready, and its
 * <b>warnings</b>, which do not. Thread-safe.
 */
public final class NodeMonitor {
  /** Begins the lines in the server log from which the launcher takes a node's progress. */
  public static final String CATCHING_UP = "Catching up: ";

  private static final System.Logger LOG = System.getLogger(NodeMonitor.class.getName());
  private static final int LOG_EVERY_CHECKS = 5;

  private final Writer writer;
  private final HazelcastTransport transport;
  private final StoredSettings database;
  private final NodeClock clock;
  private final String release = Release.name();
  private final long started;
  private final History history;
  private final EventJournal journal;
  private final ClusterWatch watch;
  private final PeerWatch peers = new PeerWatch();
  private final CatchUp catchUp;
  private final Supplier<List<String>> componentProblems;
  private final Supplier<List<Warning>> componentWarnings;
  private final Supplier<List<String>> damage;
  private final Supplier<ErasureReport> erasures;
  private final SerialTask looking;
  private Digest digest = Digest.EMPTY;
  private Hash stateDigest = Digest.EMPTY.stateDigest();
  private volatile ClusterView cluster;
  private final boolean embedded;
  private volatile boolean ready;
  private volatile CatchUp.State behind = CatchUp.State.NONE;
  private long checks;

  /**
   * Starts monitoring.
   *
   * @param executor runs the checks
   * @param unread counts the writes up to a version that the applications have yet to read
   */
  public NodeMonitor(
      Writer writer,
      HazelcastTransport transport,
      StoredSettings database,
      StoredClusterEvents events,
      NodeClock clock,
      Executor executor,
      ToLongFunction<VersionVector> unread,
      Supplier<List<String>> componentProblems,
      Supplier<List<Warning>> componentWarnings,
      Supplier<List<String>> damage,
      Supplier<ErasureReport> erasures,
      boolean embedded) {
    this.embedded = embedded;
    this.catchUp = new CatchUp(unread);
    this.erasures = erasures;
    this.damage = damage;
    this.componentProblems = componentProblems;
    this.componentWarnings = componentWarnings;
    this.writer = writer;
    this.transport = transport;
    this.database = database;
    this.clock = clock;
    this.started = clock.time();
    this.history = new History(clock.elapsed());
    this.journal = new EventJournal(events);
    this.watch = new ClusterWatch(journal::add, writer.state().current());
    this.cluster = new ClusterView(writer.state(), List.of());
    this.looking = new SerialTask(executor, this::look);
  }

  /** The beat, once a second; never waits. */
  public void beat() {
    looking.ask();
  }

  private void look() {
    List<String> problems = problems();
    ready = problems.isEmpty();
    if (++checks % LOG_EVERY_CHECKS == 0) {
      behind.waiting().ifPresent(text -> LOG.log(System.Logger.Level.INFO, CATCHING_UP + text));
    }
    // Read the status first. Otherwise a peer could seem to have writes of this node that it lacks.
    GossipStatus status = writer.status();
    ReplicaState state = writer.state();
    VersionVector here = state.version();
    List<NodeView> others = peers.look(clock.elapsed(), state, status.peers());
    history.look(
        clock.elapsed(), clock.time(), Traffic.of(status.statistics(), transport.statistics()));
    watch.look(clock.time(), state.current(), others, status, problems);
    NodeReport report =
        new NodeReport(
            release,
            started,
            problems.isEmpty() ? "" : truncated(problems.get(0)),
            history.writes(),
            writer.queued(),
            stateDigest(state.digest()),
            damaged(),
            status.peers().stream().filter(Peer::expected).count(),
            erasures.get(),
            status.paused(),
            embedded);
    writer.tell(gossip -> gossip.report(report));
    List<NodeView> all = new ArrayList<>(others);
    all.add(
        new NodeView(
            state.current().node(),
            true,
            Presence.LIVE,
            OptionalLong.of(clock.time()),
            Optional.of(report),
            here,
            peers.own(clock.elapsed())));
    all.sort(Comparator.comparing(NodeView::node));
    cluster = new ClusterView(state, all);
    journal.flush();
  }

  /** Hashes all origins only if one has changed. */
  private Hash stateDigest(Digest present) {
    if (!present.equals(digest)) {
      digest = present;
      stateDigest = present.stateDigest();
    }
    return stateDigest;
  }

  private static String truncated(String problem) {
    int max = NodeReport.MAX_PROBLEM_CHARS;
    return problem.length() <= max ? problem : problem.substring(0, max - 1) + "…";
  }

  /** Stops monitoring. */
  public void stop(Duration deadline) {
    looking.stop(deadline);
  }

  /** Records that this node has stopped. Call it last, because the database may not answer. */
  public void stopped() {
    String node = writer.state().current().node();
    journal.add(
        new ClusterEvent(0, clock.time(), ClusterEvent.Kind.STOPPED, node, node + " has stopped"));
    journal.flush();
  }

  /** Logs an event that another part of the node has noticed, and stores it with the next check. */
  public void report(ClusterEvent event) {
    journal.add(event);
  }

  /** Whether this node was ready at the last check. */
  public boolean ready() {
    return ready;
  }

  /** What keeps this node from being ready, in sentences. */
  public List<String> problems() {
    List<String> problems = ReadinessProblems.of(writer, transport, database, clock);
    catchingUp().waiting().ifPresent(text -> problems.add("replica: " + text));
    problems.addAll(componentProblems.get());
    return problems;
  }

  /** Warnings that do not affect readiness. */
  public List<Warning> warnings() {
    List<Warning> warnings = ReadinessProblems.warnings(writer.status(), transport);
    warnings.addAll(RemovedMembers.warnings(writer.status().peers()));

    catchingUp()
        .lag()
        .filter(one -> !one.starting())
        .ifPresent(one -> warnings.add(new Warning("node-far-behind", "replica: " + one.text())));
    warnings.addAll(componentWarnings.get());
    damage.get().stream()
        .findFirst()
        .ifPresent(
            first ->
                warnings.add(
                    damageWarning(writer.state().current().node(), damaged(), ", first " + first)));
    for (NodeView peer : nodes()) {
      long rows = peer.report().map(NodeReport::damaged).orElse(0L);
      if (rows > 0 && !peer.self() && peer.presence() == Presence.LIVE) {
        warnings.add(damageWarning(peer.node(), rows, ""));
      }
    }
    return warnings;
  }

  private static Warning damageWarning(String node, long rows, String detail) {
    return new Warning(
        "rows-damaged",
        "damage: the database of "
            + node
            + " has "
            + rows
            + (rows == 1 ? " row" : " rows")
            + " awaiting repair from a peer"
            + detail
            + ". Check its disk, and restore a backup if no peer has the data");
  }

  /** How many rows of this node's database are damaged and not repaired yet. */
  public int damaged() {
    return damage.get().size();
  }

  private CatchUp.State catchingUp() {
    GossipStatus status = writer.status();
    CatchUp.State now =
        catchUp.look(clock.elapsed(), writer.state().version(), status.peers(), status.writable());
    behind = now;
    return now;
  }

  /** Empty unless this node is far behind its peers. */
  public Optional<ReplicaLag> lag() {
    return catchingUp().lag();
  }

  /** As {@link #lag} at the last check. It is cheap enough for every request. */
  public Optional<ReplicaLag> lastLag() {
    return behind.lag();
  }

  /** This node and all known peers, by node id, as of the last check; empty before the first. */
  public List<NodeView> nodes() {
    return cluster.nodes();
  }

  /** The nodes and this node's replica, both as of the last check. */
  public ClusterView cluster() {
    return cluster;
  }

  /** Figures of the last hour. */
  public History history() {
    return history;
  }

  /** The journal of cluster events. */
  public EventJournal events() {
    return journal;
  }

  /** When this node started, in microseconds since the epoch. */
  public long started() {
    return started;
  }
}
