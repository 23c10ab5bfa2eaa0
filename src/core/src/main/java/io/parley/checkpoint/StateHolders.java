package io.parley.checkpoint;

import io.parley.merkle.Hash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds out which peers hold all bytes of some states, and responds to peers that ask the same.
 * Version vectors cannot tell that, because a checkpoint's header arrives before the bytes of its
 * state. Not thread-safe.
 */
final class StateHolders {

  /** As many hashes as a message carries. */
  private static final int MAX_ROOTS = StateHead.MAX_CHUNKS;

  private final TransferTransport transport;
  private final Random random;

  /** By peer, the roots that its latest response has confirmed. */
  private final Map<String, Set<Hash>> held = new HashMap<>();

  /** The roots of the states about which this node asks its peers. */
  private Set<Hash> tracked = Set.of();

  /** Changes when tracking begins, so that a late response to an earlier request is ignored. */
  private long request;

  /** Each peer's latest request. It is dropped after a whole tick in which it was not repeated. */
  private final Map<String, TransferMessage.StatesRequest> peerRequests = new TreeMap<>();

  /** The response that each peer has got in this tick, so that it is not sent twice. */
  private final Map<String, TransferMessage.StatesHeld> sentResponses = new HashMap<>();

  private final Set<String> askedThisTick = new HashSet<>();

  StateHolders(TransferTransport transport, Random random) {
    this.transport = transport;
    this.random = random;
  }

  /**
   * Sets the states to ask about, and asks at once if any is new. An empty set ends the tracking,
   * and forgets all responses. The request number stays the same while the tracking lasts, so a
   * response to an earlier list still counts for the roots that it names.
   */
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
    // Keep the requests of the tick that has just ended. If a state becomes whole before the peer
    // asks again, the peer is then told at once.
    peerRequests.keySet().retainAll(askedThisTick);
    askedThisTick.clear();
    sentResponses.clear();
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
    peerRequests.put(peer, message);
    askedThisTick.add(peer);
  }

  void onResponse(String peer, TransferMessage.StatesHeld response) {
    if (response.request() == request && !tracked.isEmpty()) {
      held.put(peer, Set.copyOf(response.roots()));
    }
  }

  /** Responds to each request whose response is new or has changed. */
  void respond(Set<Hash> roots) {
    peerRequests.forEach(
        (peer, wanted) -> {
          var response =
              new TransferMessage.StatesHeld(
                  wanted.request(), wanted.roots().stream().filter(roots::contains).toList());
          if (!response.equals(sentResponses.put(peer, response))) {
            transport.send(peer, response);
          }
        });
  }

  Map<String, Set<Hash>> held() {
    return Map.copyOf(held);
  }
}
