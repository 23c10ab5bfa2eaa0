package io.parley.node.admin;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Committer;
import io.parley.gossip.Fork;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.Peer;
import io.parley.hazelcast.HazelcastTransport;
import io.parley.node.checkpoint.NodeCheckpoints;
import io.parley.node.config.ProtocolSettings;
import io.parley.node.config.Setting;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.NodeNotRegisteredException;
import io.parley.node.error.ReplicationException;
import io.parley.node.fork.CopyWarning;
import io.parley.node.writer.NodeClock;
import io.parley.node.writer.Writer;
import io.parley.persistence.admin.StoredSettings;
import io.parley.replica.Restamping;
import io.parley.text.internal.Warning;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out an administrator's requests about peers, gossip settings and rounds. A change is
 * stored before it takes effect, except for a simulated split. Thread-safe, because each request
 * runs on the writer's thread.
 */
public final class Administration {
  private static final System.Logger LOG = System.getLogger(Administration.class.getName());
  private static final String FANOUT = "gossip.fanout";
  private static final String INTERVAL = "gossip.interval";
  private static final String STALE_ROUNDS = "gossip.staleRounds";
  private static final String PAUSED = "gossip.paused";

  /** A finished restamping, with what its administrator must check. */
  public record Restamped(Restamping restamping, List<Warning> warnings) {}

  private final Writer writer;
  private final Committer committer;
  private final StoredSettings settings;
  private final PeerRegistry peers;
  private final HazelcastTransport transport;
  private final NodeClock clock;
  private final Drain drain;
  private volatile Duration interval;

  /** Uses this node's writer. {@code interval} is the current time between rounds. */
  public Administration(
      Writer writer,
      Committer committer,
      StoredSettings settings,
      PeerRegistry peers,
      HazelcastTransport transport,
      NodeCheckpoints checkpoints,
      NodeClock clock,
      Duration interval) {
    this.writer = writer;
    this.committer = committer;
    this.settings = settings;
    this.peers = peers;
    this.transport = transport;
    this.clock = clock;
    this.drain = new Drain(writer, checkpoints, clock);
    this.interval = interval;
  }

  /**
   * Applies an administrator's stored changes to the defaults. Ignores stored values that are no
   * longer valid.
   */
  public static GossipSettings stored(GossipSettings defaultValue, Map<String, String> stored) {
    return new GossipSettings(
        stored(stored, FANOUT, ProtocolSettings.FANOUT).orElse(defaultValue.fanout()),
        stored(stored, STALE_ROUNDS, ProtocolSettings.STALE_ROUNDS)
            .orElse(defaultValue.staleRounds()),
        Boolean.parseBoolean(stored.get(PAUSED)),
        defaultValue.maxMessageBytes());
  }

  /** Like {@link #stored(GossipSettings, Map)}, for the time between rounds. */
  public static Duration storedInterval(Duration defaultValue, Map<String, String> stored) {
    return stored(stored, INTERVAL, ProtocolSettings.INTERVAL).orElse(defaultValue);
  }

  private static <T> Optional<T> stored(
      Map<String, String> stored, String key, Setting<T> setting) {
    try {
      return Optional.ofNullable(stored.get(key)).map(setting::value);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The interval in force. */
  public Duration interval() {
    return interval;
  }

  /** The drain of this node. */
  public Drain drain() {
    return drain;
  }

  /** All peers, by node id. */
  public CompletionStage<List<PeerView>> peers() {
    return writer.control(gossip -> gossip.peers().stream().map(p -> view(p, gossip)).toList());
  }

  /** One peer; fails with {@link NodeNotRegisteredException}. */
  public CompletionStage<PeerView> peer(String node) {
    return writer.control(gossip -> find(gossip, node));
  }

  private PeerView find(Gossip gossip, String node) {
    return gossip.peers().stream()
        .filter(p -> p.node().equals(node))
        .findFirst()
        .map(p -> view(p, gossip))
        .orElseThrow(
            () -> {
              List<String> known =
                  gossip.peers().stream()
                      .filter(peer -> peer.state() != Peer.State.REMOVED)
                      .map(Peer::node)
                      .limit(20) // to keep the message short
                      .toList();
              return new NodeNotRegisteredException(
                  "peer: got \"" + node + "\", want one of " + known);
            });
  }

  private PeerView view(Peer peer, Gossip gossip) {
    VersionVector here = gossip.state().version();
    long behind = peer.known().lacks(here);
    long ahead = here.lacks(peer.known());
    boolean duplicate = transport.statistics().duplicateNodeIds().contains(peer.node());
    List<Fork> forks = gossip.forks().getOrDefault(peer.node(), List.of());
    return new PeerView(peer, behind, ahead, duplicate, forks);
  }

  /**
   * Registers a peer, even one that was removed. Fails with {@link InvalidInputException} for this
   * node's own id, and when there is no room.
   */
  public CompletionStage<PeerView> register(String node) {
    return writer.control(
        gossip -> {
          peers.register(gossip, node);
          return find(gossip, node);
        });
  }

  /**
   * Removes a peer and frees its slot at once. Its messages are refused until it is registered
   * again.
   *
   * @param check is given what the removal may lose, if anything, and refuses it by throwing
   */
  public CompletionStage<PeerView> remove(String node, Consumer<List<String>> check) {
    return writer.control(
        gossip -> {
          gossip.checkPeer(node);
          PeerView view = find(gossip, node);
          check.accept(
              peers.isOnlyRegistered(gossip, view.peer()) ? List.of() : view.removalLosses());
          peers.remove(gossip, node);
          return find(gossip, node);
        });
  }

  /** Settings and statistics. */
  public CompletionStage<GossipView> gossip() {
    return writer.control(this::view);
  }

  private GossipView view(Gossip gossip) {
    return new GossipView(
        gossip.settings(),
        interval,
        transport.splitFrom(),
        gossip.statistics(),
        transport.statistics());
  }

  /**
   * Stores the non-null fields, then applies them at once. Fails with {@link InvalidInputException}
   * if a value is not allowed.
   */
  public CompletionStage<GossipView> change(GossipChange change) {
    return writer.control(
        gossip -> {
          requirePeers(gossip, change.splitFrom());
          GossipSettings old = gossip.settings();
          GossipSettings changed =
              new GossipSettings(
                  change.fanout() == null ? old.fanout() : change.fanout(),
                  change.staleRounds() == null ? old.staleRounds() : change.staleRounds(),
                  change.paused() == null ? old.paused() : change.paused(),
                  old.maxMessageBytes());
          Duration newInterval =
              change.interval() == null
                  ? interval
                  : ProtocolSettings.INTERVAL.value(change.interval().toString());
          settings.put(texts(change));
          gossip.change(changed);
          interval = newInterval;
          if (change.splitFrom() != null) {
            transport.splitFrom(change.splitFrom());
          }
          return view(gossip);
        });
  }

  private static void requirePeers(Gossip gossip, @Nullable Set<String> nodes) {
    if (nodes != null) {
      List<String> peers = gossip.peers().stream().map(Peer::node).toList();
      for (String node : nodes) {
        if (!peers.contains(node)) {
          throw new InvalidInputException(
              "splitFrom: got \"" + node + "\", want only peers of this node: " + peers);
        }
      }
    }
  }

  /** Returns only the changed settings. The others keep following the configuration. */
  private static Map<String, String> texts(GossipChange change) {
    Map<String, String> texts = new TreeMap<>();
    put(texts, FANOUT, change.fanout());
    put(texts, INTERVAL, change.interval());
    put(texts, STALE_ROUNDS, change.staleRounds());
    put(texts, PAUSED, change.paused());
    return texts;
  }

  private static void put(Map<String, String> texts, String name, @Nullable Object value) {
    if (value != null) {
      texts.put(name, value.toString());
    }
  }

  /**
   * Gives new timestamps to this node's writes that are too far ahead for its peers, and reports
   * the number of cells. Asks every peer first, and sends nothing else meanwhile. Fails with {@link
   * ReplicationException} if a peer cannot confirm that it has none of those cells. Fails with
   * {@link MergeConflictException} if a peer has one.
   */
  public CompletionStage<Restamped> restamp() {
    // It takes two turns of the writer, which must stay free in between to receive the answers. The
    // first pauses sending and asks the peers what they have. Then this future gets the peers that
    // have not answered in time, and the second turn checks the answers and restamps.
    CompletableFuture<Set<String>> silent = new CompletableFuture<>();
    return writer
        .control(gossip -> beginRestamping(gossip, silent::complete))
        .thenCompose(
            begun ->
                begun.count() == 0
                    ? CompletableFuture.completedFuture(new Restamped(begun, List.of()))
                    : silent.thenCompose(
                        peers -> writer.control(gossip -> restamp(gossip, begun, peers))));
  }

  private Restamping beginRestamping(Gossip gossip, Consumer<Set<String>> answered) {
    if (gossip.restamping()) {
      throw new MergeConflictException(
          "restamping: another one is under way, want one at a time; nothing has changed");
    }
    gossip.peers().forEach(Administration::requireReachable);
    committer.refresh();
    return gossip.beginRestamping(clock.read(), answered);
  }

  private Restamped restamp(Gossip gossip, Restamping begun, Set<String> silent) {
    if (!silent.isEmpty()) {
      throw noResponse(silent.iterator().next());
    }
    try {
      for (Peer peer : gossip.peers()) {
        requireReachable(peer);
        requireNoneReceived(peer, begun, gossip.hasAnswered(peer.node()));
      }
      committer.refresh();
      // The plan is made again, to include the cells that were written during the wait.
      Restamping restamping = gossip.restamping(clock.read());
      List<Warning> warnings =
          CopyWarning.of(committer.secondCopies(restamping), restamping.state().origin());
      // The response can be lost, and a commit that throws may still have copied the entries. A
      // repeated call would then find nothing to warn of.
      warnings.forEach(one -> LOG.log(System.Logger.Level.WARNING, one.message()));
      committer.restamp(restamping);
      return new Restamped(restamping, warnings);
    } finally {
      gossip.endRestamping();
    }
  }

  private static void requireReachable(Peer peer) {
    if (peer.state() != Peer.State.REMOVED && !PeerView.isLagKnown(peer)) {
      throw noResponse(peer.node());
    }
  }

  private static ReplicationException noResponse(String peer) {
    return new ReplicationException(
        "peer "
            + peer
            + ": did not answer; start it, or remove it from the peers; nothing has changed");
  }

  /**
   * Fails unless the peer is removed, or has confirmed that it has none of the cells to restamp. It
   * would keep such a cell with the old timestamp.
   */
  private static void requireNoneReceived(Peer peer, Restamping restamping, boolean answered) {
    if (peer.state() == Peer.State.REMOVED) {
      return;
    }
    if (!answered) {
      throw noResponse(peer.node());
    }
    long known = peer.known().get(restamping.state().origin());
    if (known >= restamping.first()) {
      throw new MergeConflictException(
          "peer %s: has version %d of %s, want it to have none from %d on; nothing has changed"
              .formatted(peer.node(), known, restamping.state().origin(), restamping.first()));
    }
  }

  /** Runs one round now, even when paused. */
  public CompletionStage<GossipView> runRound() {
    return writer.control(
        gossip -> {
          gossip.roundNow(clock.read());
          return view(gossip);
        });
  }
}
