package io.parley.node.checkpoint;

import io.parley.checkpoint.StateHead;
import io.parley.checkpoint.Transfer;
import io.parley.merkle.Hash;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Publishes which states this node and its peers have completely, so that other threads need not
 * touch the {@link Transfer}. Peers are asked about a state only for a few ticks after a call of
 * {@link #holders} has named it. Thread-safe.
 */
final class TrackedStates {
  /** How many ticks a state is tracked after the last query. */
  private static final int TICKS = 5;

  private final Map<Hash, Integer> ticksLeft = new ConcurrentHashMap<>();
  private final Runnable wakeUp;
  private volatile Map<String, Set<Hash>> byPeer = Map.of();
  private volatile List<StateHead> held = List.of();
  private volatile Runnable listener = () -> {};

  /**
   * @param wakeUp causes a call of {@link #update}
   */
  TrackedStates(Runnable wakeUp) {
    this.wakeUp = wakeUp;
  }

  void listen(Runnable newListener) {
    listener = newListener;
  }

  Set<String> holders(Collection<StateHead> states) {
    List<Hash> roots = states.stream().map(StateHead::root).toList();
    for (Hash root : roots) {
      if (ticksLeft.put(root, TICKS) == null) {
        wakeUp.run();
      }
    }
    return byPeer.entrySet().stream()
        .filter(peer -> peer.getValue().containsAll(roots))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  List<StateHead> held() {
    return held;
  }

  void tick() {
    ticksLeft.replaceAll((root, left) -> left - 1);
    ticksLeft.values().removeIf(left -> left <= 0);
  }

  /** Call on the thread that owns the transfer. */
  void update(Transfer transfer) {
    transfer.track(Set.copyOf(ticksLeft.keySet()));
    held = transfer.held();
    byPeer = transfer.heldByPeers();
    if (!ticksLeft.isEmpty()) {
      listener.run();
    }
  }
}
