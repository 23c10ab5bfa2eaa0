package io.parley.gossip.internal.peer;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.NodeReport;
import io.parley.gossip.Peer;
import io.parley.gossip.PeerClock;
import io.parley.gossip.internal.receive.Returns;
import io.parley.replica.Limits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the other nodes: which exist, which are live, and which a round talks to.
 *
 * <p>The table of peers has a limited number of <b>places</b>. A node gets one if it is a member of
 * the transport, was one, or was registered by an administrator. When one is needed, an
 * unregistered peer that has left the membership is evicted, the least recently heard first. A
 * removed peer has no place.
 */
public final class Peers {
  /**
   * As many as a checkpoint can expect besides this node, and far more than a cluster has servers.
   * Limits the cost of a flood of made-up names.
   */
  static final int MAX_PEERS = Limits.MAX_EXPECTED_NODES - 1;

  /** The clock of a peer that has not reported its time. */
  private static final PeerClock UNKNOWN_CLOCK =
      new PeerClock(OptionalLong.empty(), true, OptionalLong.empty());

  private static final class PeerRecord {
    private String address = "";

    private boolean registered;

    /** Whether the peer has sent a message, or was a peer before this node started. */
    private boolean heard;

    /** The value of {@link Peers#touches} at its last activity; the lowest is evicted first. */
    private long touched;

    /** The round in which it last joined or was heard; {@code Long.MIN_VALUE} makes it stale. */
    private long freshRound = Long.MIN_VALUE;

    private long heardRound = -1;
    private long heardMicros;
    private VersionVector known = VersionVector.empty();
    private @Nullable NodeReport report;
    private @Nullable Origin current;

    /** The last version of its {@link #current} origin that it has announced itself. */
    private long written;
  }

  private final Map<String, PeerRecord> entries = new TreeMap<>();
  public final RemovedPeers removed = new RemovedPeers();

  /** By node id, the addresses of all members, including those without a place. */
  private final Map<String, String> members = new LinkedHashMap<>();

  private final Consumer<String> onEvicted;
  private long touches;

  /**
   * @param onEvicted called with each peer that loses its place
   */
  public Peers(Consumer<String> onEvicted) {
    this.onEvicted = onEvicted;
  }

  /** Records that a node joined the transport. If no place is free, the node waits for one. */
  public void up(String node, String address, long round) {
    members.put(node, address);
    PeerRecord entry = removed.contains(node) ? null : place(node);
    if (entry != null) {
      markUp(node, entry, round);
    }
  }

  private void markUp(String node, PeerRecord entry, long round) {
    entry.address = Objects.requireNonNull(members.get(node), node);
    entry.freshRound = removed.isScreened(node) ? Long.MIN_VALUE : round;
    entry.touched = ++touches;
    // Its last report may have come from an earlier process.
    entry.report = null;
  }

  /** Makes a node that is no member an expected peer, unless it is removed or no place is free. */
  public void expect(String node, String address) {
    PeerRecord entry = removed.contains(node) ? null : place(node);
    if (entry != null) {
      entry.address = address;
      remember(node);
    }
  }

  /** Records that a node left the transport. Another node may now take its place. */
  public void down(String node, long round) {
    members.remove(node);
    PeerRecord entry = entries.get(node);
    if (entry != null) {
      entry.freshRound = Long.MIN_VALUE;
      entry.touched = ++touches;
      admit(round);
    }
  }

  /** Restores a node that was a member before this one started. Skips it if no place is free. */
  public void remember(String node) {
    PeerRecord entry = place(node);
    if (entry != null) {
      entry.heard = true;
      entry.touched = ++touches;
    }
  }

  public void register(String node, long round) {
    if (!hasRoom(node)) {
      throw new InvalidInputException(
          "Cannot add peer "
              + node
              + ": the limit is "
              + MAX_PEERS
              + " peers. Remove a peer that is no longer used.");
    }
    removed.remove(node);
    boolean known = entries.containsKey(node);
    PeerRecord entry = Objects.requireNonNull(place(node), "there is room");
    entry.registered = true;
    if (!known && members.containsKey(node)) {
      markUp(node, entry, round);
    }
  }

  /** Removes a peer and frees its place at once. */
  public void remove(String node, long round) {
    removed.add(node, members.keySet());
    if (entries.remove(node) != null) {
      onEvicted.accept(node);
    }
    admit(round);
  }

  /** Screens a node; see {@link Returns}. It keeps its place, but is no member until it passes. */
  public void screen(String node) {
    PeerRecord entry = entries.get(node);
    if (removed.screen(node, entry != null) && entry != null) {
      entry.freshRound = Long.MIN_VALUE;
    }
  }

  /** Ends the screening of a connected node that has a place, and returns whether it did. */
  public boolean pass(String node, long round) {
    boolean passes = entries.containsKey(node) && members.containsKey(node) && removed.pass(node);
    if (passes) {
      markUp(node, entry(node), round);
      entry(node).heard = true;
    }
    return passes;
  }

  /** The connected peers that this node screens, or that refuse this node. */
  public List<String> apart() {
    return entries.keySet().stream()
        .filter(members::containsKey)
        .filter(node -> removed.isScreened(node) || removed.isRefusedBy(node))
        .toList();
  }

  /**
   * Whether this node was removed and has never met that one, which may not know of the removal.
   */
  public boolean avoids(String node) {
    return removed.isRefusedByAny()
        && !isExpected(node)
        && !removed.isRefusedBy(node)
        && !isRemoved(node);
  }

  /** Whether all peers within reach have removed this node, so that its writes would be lost. */
  public boolean isShutOut() {
    return removed.isRefusedByAny()
        && members().stream().allMatch(node -> removed.isRefusedBy(node) || !isExpected(node));
  }

  /** Gives places to waiting members, in order of arrival. */
  private void admit(long round) {
    for (String node : members.keySet()) {
      if (!entries.containsKey(node) && !removed.contains(node)) {
        PeerRecord entry = place(node);
        if (entry == null) {
          return;
        }
        markUp(node, entry, round);
      }
    }
  }

  /** Whether this node has a place, or can get one. */
  public boolean hasRoom(String node) {
    return entries.containsKey(node) || entries.size() < MAX_PEERS || evictable().isPresent();
  }

  /** The node's place, created if needed; null if there is no room. */
  private @Nullable PeerRecord place(String node) {
    PeerRecord entry = entries.get(node);
    if (entry == null) {
      if (entries.size() >= MAX_PEERS) {
        Optional<String> idle = evictable();
        if (idle.isEmpty()) {
          return null;
        }
        entries.remove(idle.get());
        onEvicted.accept(idle.get());
      }
      entry = new PeerRecord();
      entries.put(node, entry);
    }
    return entry;
  }

  /** The peer to evict first. */
  private Optional<String> evictable() {
    return entries.entrySet().stream()
        .filter(e -> !e.getValue().registered && !members.containsKey(e.getKey()))
        .min(Comparator.comparingLong(e -> e.getValue().touched))
        .map(Map.Entry::getKey);
  }

  public boolean isKnown(String node) {
    return entries.containsKey(node);
  }

  /** Whether the node is a member of the transport, with or without a place. */
  public boolean isConnected(String node) {
    return members.containsKey(node);
  }

  /** Whether the node is connected, and not screened. */
  public boolean isMember(String node) {
    return members.containsKey(node) && !removed.isScreened(node);
  }

  /** As {@link Peer#expected}. */
  public boolean isExpected(String node) {
    PeerRecord entry = entries.get(node);
    return entry != null && (entry.heard || entry.registered);
  }

  /** Whether the node is removed or screened. */
  public boolean isRemoved(String node) {
    return removed.contains(node) || removed.isScreened(node);
  }

  /** The entry of a node that has a place. */
  private PeerRecord entry(String node) {
    return Objects.requireNonNull(entries.get(node), node);
  }

  public void heard(String node, long round, long now) {
    PeerRecord entry = entry(node);
    entry.heard = true;
    entry.freshRound = round;
    entry.heardRound = round;
    entry.heardMicros = now;
    entry.touched = ++touches;
  }

  public void knows(String node, VersionVector known) {
    entry(node).known = known;
  }

  /** The versions that the peer last reported. */
  public VersionVector known(String node) {
    return entry(node).known;
  }

  /** Records the peer's report. */
  public void reports(String node, @Nullable NodeReport report) {
    entry(node).report = report;
  }

  /**
   * Records how much a peer itself says it has written; see {@link #written}. Its messages may
   * arrive late, so the version only rises, until the peer begins another incarnation.
   */
  public void states(Origin current, long version) {
    PeerRecord entry = entry(current.node());
    entry.written = current.equals(entry.current) ? Math.max(entry.written, version) : version;
    entry.current = current;
  }

  /**
   * The highest version of an origin to accept from nodes other than its writer. A live node is the
   * authority on how much it has written. Other nodes know more about its earlier incarnations.
   */
  public long written(Origin origin, GossipSettings settings, long round) {
    PeerRecord entry = entries.get(origin.node());
    return entry == null || !origin.equals(entry.current) || stale(entry, round, settings)
        ? Long.MAX_VALUE
        : entry.written;
  }

  /** Whether another peer has said that it has something of this origin. */
  boolean othersHave(String peer, Origin origin) {
    return entries.entrySet().stream()
        .anyMatch(e -> !e.getKey().equals(peer) && e.getValue().known.get(origin) > 0);
  }

  /** The peers that were heard from recently. */
  public List<String> live(GossipSettings settings, long round) {
    return select(e -> !stale(e, round, settings));
  }

  /** The peers that are {@link Peer#expected}. */
  public List<String> expected() {
    return select(e -> e.heard || e.registered);
  }

  /** The peers with a place that are members of the transport. */
  public List<String> members() {
    return entries.keySet().stream().filter(this::isMember).toList();
  }

  /** {@code fanout} distinct live peers, uniformly at random; and now and then a stale one. */
  public List<String> targets(GossipSettings settings, long round, Random random) {
    List<String> live = live(settings, round);
    Collections.shuffle(live, random);
    List<String> targets =
        new ArrayList<>(live.subList(0, Math.min(settings.fanout(), live.size())));
    List<String> stale = select(e -> stale(e, round, settings));
    if (!stale.isEmpty() && random.nextInt(STALE_ODDS) == 0) {
      targets.add(stale.get(random.nextInt(stale.size())));
    }
    return targets;
  }

  /**
   * One round in this many tries a stale peer: it is found again within seconds, and costs next to
   * nothing.
   */
  private static final int STALE_ODDS = 4;

  private static boolean stale(PeerRecord entry, long round, GossipSettings settings) {
    return entry.freshRound == Long.MIN_VALUE || round - entry.freshRound >= settings.staleRounds();
  }

  private List<String> select(Predicate<PeerRecord> wanted) {
    List<String> nodes = new ArrayList<>();
    entries.forEach(
        (node, entry) -> {
          if (wanted.test(entry)) {
            nodes.add(node);
          }
        });
    return nodes;
  }

  /** All peers by node id, including removed ones. */
  public List<Peer> all(GossipSettings settings, long round) {
    TreeMap<String, Peer> all = new TreeMap<>();
    removed.forEach(
        node ->
            all.put(
                node,
                new Peer(
                    node,
                    members.getOrDefault(node, ""),
                    Peer.State.REMOVED,
                    members.containsKey(node),
                    false,
                    -1,
                    0,
                    VersionVector.empty(),
                    UNKNOWN_CLOCK,
                    Optional.empty(),
                    removed.admission(node))));
    entries.forEach(
        (node, e) -> {
          Peer.State state = stale(e, round, settings) ? Peer.State.STALE : Peer.State.LIVE;
          all.put(
              node,
              new Peer(
                  node,
                  e.address,
                  state,
                  isMember(node),
                  e.heard || e.registered,
                  e.heardRound,
                  e.heardMicros,
                  e.known,
                  UNKNOWN_CLOCK,
                  Optional.ofNullable(e.report),
                  removed.admission(node)));
        });
    return List.copyOf(all.values());
  }
}
