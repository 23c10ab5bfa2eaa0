package io.parley.checkpoint;

import io.parley.merkle.Hash;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Learns which peers hold the bytes of some states, and tells peers that ask the same. A header
 * travels faster than its state, so versions do not show this. Not thread-safe.
 */
final class StateHolders {
  /** The protocol version that has these messages. */
  static final int SINCE = 8;

  /** As many hashes as a message carries. */
  private static final int MAX_ROOTS = StateHead.MAX_CHUNKS;

  private final TransferTransport transport;
  private final Random random;
  private final Map<String, Set<Hash>> held = new HashMap<>();
  private Set<Hash> tracked = Set.of();

  /** Changes when tracking begins, so that a late response to an earlier request is ignored. */
  private long request;

  /** Each peer's request since the last tick, and the last response to it. */
  private final Map<String, TransferMessage.StatesRequest> asked = new TreeMap<>();

  private final Map<String, TransferMessage.StatesHeld> told = new HashMap<>();

  StateHolders(TransferTransport transport, Random random) {
    this.transport = transport;
    this.random = random;
  }

  void track(Set<Hash> roots, Set<String> peers) {
    held.keySet().retainAll(roots.isEmpty() ? Set.of() : peers);
    boolean added = !tracked.containsAll(roots);
    if (added && tracked.isEmpty()) {
      request = random.nextLong();
    }
    tracked = new LinkedHashSet<>(roots);
    if (added) {
      ask(peers);
    }
  }

  void tick(Set<String> peers) {
    asked.clear();
    told.clear();
    if (!tracked.isEmpty()) {
      ask(peers);
    }
  }

  private void ask(Set<String> peers) {
    TransferMessage message =
        new TransferMessage.StatesRequest(request, tracked.stream().limit(MAX_ROOTS).toList());
    new TreeSet<>(peers).forEach(peer -> transport.send(peer, message));
  }

  void onRequest(String peer, TransferMessage.StatesRequest message) {
    asked.put(peer, message);
  }

  void onResponse(String peer, TransferMessage.StatesHeld response) {
    if (response.request() == request && !tracked.isEmpty()) {
      held.put(peer, Set.copyOf(response.roots()));
    }
  }

  /** Responds to each request whose response is new or has changed. */
  void respond(Supplier<List<StateHead>> whole) {
    if (asked.isEmpty()) {
      return;
    }
    Set<Hash> roots = whole.get().stream().map(StateHead::root).collect(Collectors.toSet());
    asked.forEach(
        (peer, wanted) -> {
          var response =
              new TransferMessage.StatesHeld(
                  wanted.request(), wanted.roots().stream().filter(roots::contains).toList());
          if (!response.equals(told.put(peer, response))) {
            transport.send(peer, response);
          }
        });
  }

  Map<String, Set<Hash>> held() {
    return Map.copyOf(held);
  }
}
