package io.parley.node.admin;

import io.parley.gossip.Gossip;
import io.parley.gossip.Peer;
import io.parley.node.config.Limit;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.persistence.admin.StoredPeer;
import io.parley.persistence.admin.StoredPeers;
import io.parley.replica.Limits;
import io.parley.replica.StoreException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Changes the set of peers that {@link Gossip} knows, and keeps the database's list in step, so
 * that a restarted node still expects them. Gossip has a limited number of <b>places</b> for peers,
 * so one change can make another peer gain or lose its place. Only the writer's thread may use it.
 */
public final class PeerRegistry {
  private static final System.Logger LOG = System.getLogger(PeerRegistry.class.getName());

  /** A node and all its peers must fit in one checkpoint. */
  private static final Limit PLACES = Limit.fixed("peers", Limits.MAX_EXPECTED_NODES - 1);

  private final StoredPeers peers;

  /** What the database has, by node id, so that only differences are written. */
  private final Map<String, StoredPeer> stored = new HashMap<>();

  /** Creates a registry backed by the stored peers. */
  public PeerRegistry(StoredPeers peers) {
    this.peers = peers;
  }

  /** Restores the stored peers at startup, before any member joins. */
  public void restore(Gossip gossip) {
    for (StoredPeer peer : peers.all()) {
      stored.put(peer.node(), peer);
      try {
        tell(gossip, peer);
      } catch (IllegalArgumentException e) {
        LOG.log(System.Logger.Level.WARNING, "A stored peer is forgotten: " + e.getMessage());
      }
    }
    store(gossip);
  }

  private static void tell(Gossip gossip, StoredPeer peer) {
    switch (peer.state()) {
      case MEMBER -> gossip.remember(peer.node());
      case REGISTERED -> gossip.register(peer.node());
      case REMOVED -> gossip.remove(peer.node());
      case RETURNING -> {
        gossip.register(peer.node());
        gossip.screen(peer.node());
      }
      case SCREENED -> gossip.screen(peer.node());
    }
  }

  /**
   * Handles a node joining the transport. After its first message, the node is expected and stored.
   */
  public void up(Gossip gossip, String node, String address) {
    gossip.peerUp(node, address);
    store(gossip);
    if (!places(gossip).containsKey(node)) {
      LOG.log(
          System.Logger.Level.WARNING,
          "peers: there is no room for {0} at {1}, so what it sends is refused;"
              + " remove one that is gone for good",
          node,
          address);
    }
  }

  /** Handles a node with another protocol joining the transport. It is expected and stored. */
  public void incompatible(Gossip gossip, String node, String address, int protocol) {
    gossip.peerIncompatible(node, address, protocol);
    store(gossip);
  }

  /** Handles a node leaving the transport. */
  public void down(Gossip gossip, String node) {
    gossip.peerDown(node);
    StoredPeer peer = stored.get(node);
    // Writing the unchanged row moves it to the end of the stored order, in which a restart
    // restores the peers. So even after a restart, the nodes that left earlier lose their places
    // first.
    if (peer != null && peer.state() == StoredPeer.State.MEMBER) {
      tryToStore(List.of(peer), Set.of());
    }
    store(gossip);
  }

  /**
   * Stores the registration, then applies it; see {@link Gossip#register}. Throws {@link
   * LimitReachedException} if there are too many peers. A peer that was removed is screened, and
   * gets a {@link MergeConflictException} if it is already known to have unsent writes.
   */
  void register(Gossip gossip, String node) {
    gossip.checkPeer(node);
    if (!gossip.hasRoom(node)) {
      // This always throws, with the usual message of a limit.
      PLACES.require(PLACES.max(), 1);
    }
    Peer before = places(gossip).get(node);
    if (before != null && before.admission().unsent() > 0) {
      throw new MergeConflictException(before.admission().refusal(node));
    }
    boolean returns =
        gossip.screened().contains(node)
            || (before != null && before.state() == Peer.State.REMOVED);
    StoredPeer.State state = returns ? StoredPeer.State.RETURNING : StoredPeer.State.REGISTERED;
    StoredPeer peer = new StoredPeer(node, state, Optional.empty());
    put(peer);
    tell(gossip, peer);
    store(gossip);
  }

  /** Whether a peer was registered, and nothing shows that it has ever run in this cluster. */
  boolean isOnlyRegistered(Gossip gossip, Peer peer) {
    StoredPeer row = stored.get(peer.node());
    return row != null
        && row.state() == StoredPeer.State.REGISTERED
        && peer.address().isEmpty()
        && peer.lastHeardRound() < 0
        && gossip.state().version().asMap().keySet().stream()
            .noneMatch(origin -> origin.node().equals(peer.node()));
  }

  /** Stores the removal, then applies it; see {@link Gossip#remove}. */
  void remove(Gossip gossip, String node) {
    gossip.checkPeer(node);
    put(new StoredPeer(node, StoredPeer.State.REMOVED, Optional.empty()));
    gossip.remove(node);
    store(gossip);
  }

  private void put(StoredPeer peer) {
    peers.put(peer);
    stored.put(peer.node(), peer);
  }

  /** Returns the peers that gossip lists, by node id. Removed peers are among them. */
  private static Map<String, Peer> places(Gossip gossip) {
    return gossip.peers().stream().collect(Collectors.toMap(Peer::node, peer -> peer));
  }

  /**
   * Stores newly expected peers, so that they are still expected after a restart. Called
   * periodically. A failed write is retried on the next call.
   */
  public void store(Gossip gossip) {
    Map<String, Peer> places = places(gossip);
    List<StoredPeer> written = new ArrayList<>();
    Set<String> screened = gossip.screened();
    places.forEach(
        (node, peer) -> {
          StoredPeer before = stored.get(node);
          if (!peer.expected() || screened.contains(node)) {
            return;
          }
          if (before == null || !hasPlace(before)) {
            written.add(new StoredPeer(node, StoredPeer.State.MEMBER, Optional.of(peer.address())));
          } else if (before.state() == StoredPeer.State.RETURNING) {
            written.add(new StoredPeer(node, StoredPeer.State.REGISTERED, Optional.empty()));
          }
        });
    screened.stream()
        .filter(node -> !stored.containsKey(node))
        .forEach(
            node -> written.add(new StoredPeer(node, StoredPeer.State.SCREENED, Optional.empty())));
    Set<String> forgotten =
        stored.keySet().stream()
            .filter(node -> !places.containsKey(node) && !screened.contains(node))
            .collect(Collectors.toSet());
    tryToStore(written, forgotten);
  }

  private static boolean hasPlace(StoredPeer peer) {
    return peer.state() != StoredPeer.State.REMOVED && peer.state() != StoredPeer.State.SCREENED;
  }

  private void tryToStore(List<StoredPeer> written, Set<String> forgotten) {
    if (written.isEmpty() && forgotten.isEmpty()) {
      return;
    }
    try {
      peers.change(written, forgotten);
      written.forEach(peer -> stored.put(peer.node(), peer));
      stored.keySet().removeAll(forgotten);
    } catch (StoreException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "The list of peers cannot be saved to the database, and will be saved later: "
              + e.getMessage());
    }
  }
}
