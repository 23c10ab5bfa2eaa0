package io.parley.checkpoint;

import io.parley.checkpoint.TransferMessage.ChunkAnswer;
import io.parley.checkpoint.TransferMessage.ChunkRequest;
import io.parley.checkpoint.TransferMessage.ListAnswer;
import io.parley.checkpoint.TransferMessage.ListRequest;
import io.parley.merkle.Hash;
import io.parley.replica.StoreException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Copies the bytes of checkpoints' states between nodes. Gossip replicates only a state's size and
 * root hash. This class fetches the states that this node should hold from its peers, in {@link
 * Chunk}s, and responds to their requests.
 *
 * <p>For each state it fetches the list of chunks first, then the missing chunks. It never requests
 * stored chunks again, so a crashed node resumes where it stopped. A list is stored only if it
 * gives the state's root and number of chunks and its last chunk has the right length; a chunk only
 * if its bytes give its name. It keeps asking the same peer, and picks another at random if that
 * peer is silent, lacks data or lies.
 *
 * <p>Bounds: {@link #MAX_ACTIVE} states at once with one open request each, {@link #MAX_REQUESTS}
 * requests for {@link #MAX_BYTES} and {@link ChunkResponder#MAX_ANSWERS} answers to a peer between
 * two ticks; no bytes are kept in memory. If the store fails, the step is given up and tried again
 * at a later tick; {@link StoreException} is never thrown. Messages are handed to the transport
 * within each call; timeouts are counted in ticks. Not thread-safe.
 */
public final class Transfer {
  /** One fetch waits for its answer while the other's answer is stored. */
  static final int MAX_ACTIVE = 2;

  /**
   * The bytes to request between two ticks. At one tick a second this is about 28 MiB/s, which
   * leaves most disk and network bandwidth for other work.
   */
  static final long MAX_BYTES = 28L << 20;

  /** The most requests between two ticks. A state of one chunk takes one. */
  static final int MAX_REQUESTS = 1024;

  /** How many missing chunks a request chooses from. */
  private static final int WINDOW = 64;

  private final ChunkStore store;
  private final TransferTransport transport;
  private final Random random;
  private final TransferCounters counters = new TransferCounters();
  private final ChunkResponder responder;
  private final ChunkReceiver receiver;
  private final StateHolders holders;
  private Map<StateHead, Fetch> fetches = new LinkedHashMap<>();

  /** The unfinished fetches, in order. A message must not cost a pass over all states. */
  private final List<Fetch> open = new ArrayList<>();

  private final Set<Hash> wholeRoots = new HashSet<>();

  /** By peer, the ticks that its last response took. All fetches share it for their timeouts. */
  private final Map<String, Long> roundTrips = new HashMap<>();

  private Set<String> peers = Set.of();
  private long tick;

  /** After a failure of the store, no request is sent before this tick. */
  private long storeBackoffUntil;

  /** The requests sent in this tick. */
  private int requests;

  /** The most bytes that the answers to this tick's requests can have. */
  private long requestedBytes;

  /**
   * Whether {@link #runAndRequest} is running. The responder can call {@link #heal} from within it,
   * which must then leave the requests to the outer call.
   */
  private boolean busy;

  /**
   * @param random seeded by the caller
   */
  public Transfer(ChunkStore store, TransferTransport transport, Random random) {
    this.store = store;
    this.transport = transport;
    this.random = random;
    this.holders = new StateHolders(transport, random);
    this.responder = new ChunkResponder(store, transport, counters, this::heal);
    this.receiver = new ChunkReceiver(store, counters, this::checkStore);
  }

  /** Sets the states that this node should hold, the most urgent first. */
  public void want(Collection<StateHead> states) {
    want(states, Map.of());
  }

  /** As {@link #want(Collection)}, with the node to ask first for some of the states. */
  public void want(Collection<StateHead> states, Map<StateHead, String> sources) {
    Map<StateHead, Fetch> next = new LinkedHashMap<>();
    for (StateHead state : states) {
      Fetch fetch = fetches.get(state);
      if (fetch == null) {
        fetch = new Fetch(state, roundTrips);
        fetch.prefer(sources.get(state));
      }
      next.putIfAbsent(state, fetch);
    }
    fetches = next;
    reindex();
    runAndRequest(() -> {});
  }

  /** Checks these wanted states in the store again, and asks at once for what they lack. */
  public void retry(Collection<StateHead> states) {
    List<Fetch> known = states.stream().map(fetches::get).filter(Objects::nonNull).toList();
    if (!known.isEmpty()) {
      known.forEach(Fetch::retry);
      reindex();
      runAndRequest(() -> {});
    }
  }

  private void reindex() {
    open.clear();
    wholeRoots.clear();
    for (Fetch fetch : fetches.values()) {
      if (fetch.whole()) {
        wholeRoots.add(fetch.head().root());
      } else {
        open.add(fetch);
      }
    }
    // Damaged states go first. The sort is stable, so the others keep their order of urgency.
    open.sort((a, b) -> Boolean.compare(b.healing(), a.healing()));
  }

  /** Sets the peers to ask and to answer. Messages from other nodes are refused. */
  public void peers(Set<String> nodes) {
    if (!nodes.equals(peers)) {
      peers = Set.copyOf(nodes);
      roundTrips.keySet().retainAll(peers);
      // Wake the fetches that had nobody to ask, because a new peer may have their states.
      fetches.values().forEach(fetch -> fetch.rest(0));
      runAndRequest(this::giveUpSilent);
    }
  }

  /** Advances time by one tick. Call about once a second. */
  public void tick() {
    tick++;
    requests = 0;
    requestedBytes = 0;
    responder.tick();
    holders.tick(peers);
    runAndRequest(this::giveUpSilent);
  }

  private void giveUpSilent() {
    for (Fetch fetch : open) {
      if (fetch.silent(peers, tick)) {
        counters.retries++;
      }
    }
  }

  /**
   * Reports that a chunk, or the list of a state, was damaged and has been dropped from the store.
   * The states that now lack it are fetched first.
   */
  public void heal(Hash name) {
    receiver.damaged(name);
    fetches.values().forEach(fetch -> fetch.doubt(tick));
    reindex();
    if (!busy) {
      runAndRequest(() -> {});
    }
  }

  /** Processes a message from a node. */
  public void receive(String from, TransferMessage message) {
    if (peers.contains(from)) {
      runAndRequest(() -> take(from, message));
    } else {
      counters.refused(TransferRefusal.NOT_A_PEER);
    }
  }

  /** Whether this state is wanted and known to be whole. */
  public boolean whole(StateHead state) {
    Fetch fetch = fetches.get(state);
    return fetch != null && fetch.whole();
  }

  /** Whether this wanted state is not whole, and a peer may still send it. */
  public boolean fetching(StateHead state) {
    Fetch fetch = fetches.get(state);
    return fetch != null && !fetch.whole() && !fetch.rests(tick);
  }

  /** Whether this state has been whole at some time since it became wanted. */
  public boolean wasWhole(StateHead state) {
    Fetch fetch = fetches.get(state);
    return fetch != null && fetch.wasWhole();
  }

  /** The wanted states that are not known to be whole, the most urgent first. */
  public List<StateHead> missing() {
    return fetches.values().stream().filter(f -> !f.whole()).map(Fetch::head).toList();
  }

  /** The wanted states that are known to be whole. */
  public List<StateHead> held() {
    return fetches.values().stream().filter(Fetch::whole).map(Fetch::head).toList();
  }

  /** Sets the roots of the states whose holders this node wants to know. */
  public void track(Set<Hash> roots) {
    holders.track(roots, peers);
  }

  /** By peer, the roots of the tracked states that it has confirmed to hold whole. */
  public Map<String, Set<Hash>> heldByPeers() {
    return holders.held();
  }

  /** The statistics so far. */
  public TransferStatistics statistics() {
    return counters.statistics(fetches.size(), wholeRoots.size());
  }

  /** Runs the step, then sends any requests that are possible. */
  private void runAndRequest(Runnable step) {
    busy = true;
    try {
      step.run();
      if (tick >= storeBackoffUntil) {
        askAll();
      }
      holders.respond(wholeRoots);
    } catch (StoreException e) {
      counters.storeFailures++;
      storeBackoffUntil = tick + 1;
    } finally {
      busy = false;
    }
  }

  // ---- asking ----

  private void askAll() {
    for (Fetch fetch : open) {
      if (!fetch.looked() && !fetch.rests(tick)) {
        checkStore(fetch);
      }
    }
    open.removeIf(Fetch::whole);
    long active = open.stream().filter(Fetch::waits).count();
    for (Fetch fetch : open) {
      if (active >= MAX_ACTIVE || requests >= MAX_REQUESTS || requestedBytes >= MAX_BYTES) {
        return;
      }
      if (!fetch.whole() && !fetch.waits() && !fetch.rests(tick) && ask(fetch)) {
        active++;
      }
    }
    // Nothing is missing, so a damaged chunk that has not arrived belongs to no wanted state.
    if (open.stream().allMatch(Fetch::whole)) {
      receiver.forgetDamaged();
    }
  }

  /**
   * Checks how much of the state is stored. If the store has the same root with another size, the
   * wanted size must be wrong, because a stored size is proved. The fetch then rests as long as
   * after a peer's wrong data, and asks nobody.
   */
  private void checkStore(Fetch fetch) {
    Hash root = fetch.head().root();
    Optional<StateHead> known = store.state(root);
    if (known.isPresent() && !known.get().equals(fetch.head())) {
      fetch.rest(tick + Fetch.LIED_TICKS);
      return;
    }
    fetch.found(known.isPresent());
    if (known.isPresent() && store.missing(root, 1).isEmpty()) {
      fetch.foundWhole(tick);
      wholeRoots.add(root);
    }
  }

  /** Sends the next request; false if there is nothing to ask for, or nobody to ask. */
  private boolean ask(Fetch fetch) {
    Hash root = fetch.head().root();
    List<Hash> missing = fetch.listed() ? store.missing(root, WINDOW) : List.of();
    if (fetch.listed() && missing.isEmpty()) {
      // A state that the store has forgotten also reports no missing chunks.
      checkStore(fetch);
      return false;
    }
    String peer = fetch.choose(peers, tick, random);
    if (peer == null) {
      return false;
    }
    Fetch.Request request = fetch.ask(random.nextLong(), peer, tick, fetch.pick(missing, random));
    requests++;
    requestedBytes += fetch.responseBytes(request);
    counters.requestsSent++;
    transport.send(
        peer,
        fetch.listed()
            ? new ChunkRequest(request.number(), request.names())
            : new ListRequest(request.number(), root, fetch.withLast()));
    return true;
  }

  // ---- receiving ----

  private void take(String from, TransferMessage message) {
    if (message instanceof ListRequest request) {
      responder.answer(from, request);
    } else if (message instanceof ChunkRequest request) {
      responder.answer(from, request);
    } else if (message instanceof ListAnswer answer) {
      receiver.take(from, answer, open, tick);
    } else if (message instanceof ChunkAnswer answer) {
      receiver.take(from, answer, open, tick);
    } else if (message instanceof TransferMessage.StatesRequest request) {
      holders.onRequest(from, request);
    } else if (message instanceof TransferMessage.StatesHeld response) {
      holders.onResponse(from, response);
    }
  }
}
