package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.internal.head.HeadQueue;
import io.parley.gossip.internal.head.HeadSigner;
import io.parley.head.CheckedHeads;
import io.parley.head.CheckedHeads.Outcome;
import io.parley.head.Evidence;
import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.head.HeadStore;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.head.PrefixProof;
import io.parley.head.PublicKeys;
import io.parley.head.SignedLog;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.StoreException;
import io.parley.tlog.VerifierKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Signs this node's heads and exchanges heads with its peers. A head is the size and root hash of
 * one origin's log, on which receipts rest. Each change is offered to every peer until it is
 * acknowledged, so an idle cluster sends and writes nothing.
 *
 * <p>Not thread-safe. It uses only published state, so it can run beside the writer. Connect it by
 * {@link Gossip#onHeads}.
 */
public final class Heads {
  private final PublicKeys keys;
  private final Supplier<ReplicaState> replica;
  private final Supplier<GossipStatus> status;
  private final Transport transport;
  private final Random random;
  private final CheckedHeads heads;
  private final HeadSigner signer;
  private final Map<String, HeadQueue> queues = new TreeMap<>();

  /** The origin under which each peer writes. */
  private final Map<String, Origin> writing = new TreeMap<>();

  /**
   * For each peer, a head of its log whose entries have not arrived yet. The first is kept, because
   * under load the latest might always be ahead.
   */
  private final Map<String, Head> waiting = new TreeMap<>();

  private Origin current;

  /**
   * This node's session number; see {@link HeadQueue}. It changes when heads were withdrawn here,
   * or a new incarnation has begun.
   */
  private long session;

  private long withdrawals;
  private boolean paused;

  /** Whether this node has cosigned a head since its last offers. */
  private boolean cosigned;

  /** The last failure to read a log, which the next {@link #tick} throws. */
  private @Nullable StoreException failure;

  /**
   * Loads the stored heads. Create it before the node receives any message.
   *
   * @param replica gives the committed state
   * @param time gives microseconds since 1970
   * @param transport is called on this object's thread
   */
  public Heads(
      NodeKeys keys,
      HeadStore store,
      LogTiles tiles,
      Supplier<ReplicaState> replica,
      Supplier<GossipStatus> status,
      LongSupplier time,
      Transport transport,
      Random random) {
    this.keys = keys.publicKeys();
    this.replica = replica;
    this.status = status;
    this.transport = transport;
    this.random = random;
    this.session = random.nextLong();
    this.current = replica.get().current();
    this.heads =
        new CheckedHeads(
            current.node(),
            store,
            tiles,
            time,
            origin -> queues.values().forEach(queue -> queue.changed(origin)));
    this.signer = new HeadSigner(keys, heads, store, time, replica.get());
    heads.learn(this.keys);
  }

  /** The heads and keys now. Publish it to other threads after each call. */
  public HeadsState state() {
    return heads.state();
  }

  /**
   * Signs, sends and saves what is due. Call it about once a second.
   *
   * @throws StoreException after doing all that it could, if the store has failed since the last
   *     tick
   */
  public void tick() {
    ReplicaState state = replica.get();
    Set<String> members = new TreeSet<>();
    status.get().peers().stream()
        .filter(Heads::exchangesHeads)
        .forEach(peer -> members.add(peer.node()));
    queues.keySet().retainAll(members);
    waiting.keySet().retainAll(members);
    writing.keySet().removeIf(node -> peer(node).isEmpty());
    members.forEach(this::queue);
    members.forEach(this::retryWaiting);
    signer.tick(state, this::needsCustodian, e -> failure = e);
    if (withdrawals != heads.withdrawals() || !current.equals(state.current())) {
      withdrawals = heads.withdrawals();
      current = state.current();
      session = random.nextLong();
      queues.values().forEach(HeadQueue::greet);
    }
    offer(true);
    heads.save();
    StoreException failed = failure;
    failure = null;
    if (failed != null) {
      throw failed;
    }
  }

  /** Adds an outside witness's cosignature to one of this node's heads, if it is valid. */
  public void cosigned(Head head, VerifierKey witness, byte[] signature) {
    accept(
        current.node(),
        head.with(
            List.of(
                new HeadSignature(
                    HeadSignature.Role.OUTSIDE, witness.name(), witness, signature))));
    offer(false);
  }

  /** Takes the heads of a file as relayed ones, and the keys of unknown nodes, and saves them. */
  public void adopt(String from, List<PublicKeys> offeredKeys, List<Head> offered) {
    HeadsState before = state();
    offeredKeys.stream().filter(one -> before.current(one.node()).isEmpty()).forEach(heads::learn);
    for (Head head : offered) {
      if (accept(from, head, false).isEmpty()) {
        throw new StoreException("The log of " + head.origin() + " cannot be read", failure);
      }
    }
    heads.save();
  }

  void receive(HeadMessage message) {
    String from = message.sender().node();
    writing.put(from, message.sender());
    if (message instanceof HeadMessage.Offer offer) {
      queue(from).heard(offer.session(), state());
      heads.learn(offer.keys());
      retryWaiting(from);
      transport.send(from, respond(offer));
      if (cosigned) {
        // Receipts wait for the new cosignature, so do not wait for the next tick.
        offer(false);
      }
    } else if (message instanceof HeadMessage.Response response) {
      queue(from).heard(response.session(), state());
      queue(from).acknowledged(response, state());
      response.conflicts().forEach(proof -> heads.conflict(from, proof));
    }
  }

  void ended(OriginState written) {
    signer.ended(written);
  }

  void report(Evidence evidence) {
    heads.report(evidence);
  }

  void pause(boolean isPaused) {
    paused = isPaused;
  }

  /**
   * Checks an offer's heads. A log is acknowledged only if all of its offered heads are settled
   * here, so the peer offers the others again.
   */
  private HeadMessage.Response respond(HeadMessage.Offer offer) {
    String from = offer.sender().node();
    Set<Origin> accepted = new TreeSet<>();
    offer.heads().forEach(head -> accepted.add(head.origin()));
    List<PrefixProof> conflicts = new ArrayList<>();
    for (Head head : offer.heads()) {
      Outcome outcome = accept(from, head).orElse(null);
      if (outcome != Outcome.ACCEPTED && outcome != Outcome.PRUNED) {
        accepted.remove(head.origin());
      }
      if (outcome == Outcome.AHEAD && head.origin().equals(offer.sender())) {
        waiting.merge(
            from, head, (first, later) -> first.origin().equals(later.origin()) ? first : later);
      } else if (outcome == Outcome.CONTRADICTED) {
        reading(() -> heads.prove(head.origin(), head.size()))
            .flatMap(proof -> proof)
            .ifPresent(conflicts::add);
      }
    }
    return new HeadMessage.Response(
        replica.get().current(), session, offer.number(), List.copyOf(accepted), conflicts);
  }

  private void retryWaiting(String peer) {
    Head head = waiting.get(peer);
    if (head != null && !accept(peer, head).equals(Optional.of(Outcome.AHEAD))) {
      waiting.remove(peer);
    }
  }

  /** Returns nothing if the log cannot be read. */
  private Optional<Outcome> accept(String from, Head head) {
    return accept(from, head, from.equals(head.origin().node()));
  }

  /**
   * Checks and merges a head, and cosigns it if it matches.
   *
   * @param fromWriter whether the log's own node has sent it directly
   */
  private Optional<Outcome> accept(String from, Head head, boolean fromWriter) {
    Origin origin = head.origin();
    ReplicaState state = replica.get();
    SignedLog before = state().log(origin);
    // A key that is not known to be the writer's is accepted from the writer itself. It is also
    // accepted for a log without a head by its writer that no node is known to write now, because
    // the key of a lost node can only be learned from others.
    boolean anyKey =
        fromWriter
            || (before.latestByWriter().isEmpty()
                && !origin.equals(state.current())
                && !origin.equals(writing.get(origin.node())));
    // Ignore custodians' signatures on a head that is larger than all heads here, unless the writer
    // will sign no more. Any peer can sign as a custodian, so node b could otherwise make its own
    // head the latest of node a's log, while a is still running.
    Head offered =
        head.size() <= before.size() || isOrphan(origin)
            ? head
            : head.only(one -> one.role() != HeadSignature.Role.CUSTODIAN);
    return reading(
        () -> {
          Outcome outcome = heads.accept(from, offered, state.of(origin), anyKey);
          if (outcome == Outcome.ACCEPTED) {
            cosigned |= signer.cosign(state.of(origin));
            if (head.isSignedByWriter() && head.size() > before.size()) {
              signer.postpone(origin);
            }
          }
          return outcome;
        });
  }

  /**
   * Runs a read of a log. A failure gives an empty result, and is kept for {@link #tick} to throw.
   */
  private <T> Optional<T> reading(Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (StoreException e) {
      failure = e;
      return Optional.empty();
    }
  }

  /**
   * Sends each peer its next offer.
   *
   * @param withBacklog false between ticks, when only the logs that have just changed are urgent
   */
  private void offer(boolean withBacklog) {
    cosigned = false;
    queues.forEach(
        (peer, queue) -> {
          if (!paused && !queue.isEmpty()) {
            transport.send(
                peer,
                new HeadMessage.Offer(
                    replica.get().current(),
                    session,
                    queue.number(),
                    keys,
                    queue.next(state(), withBacklog)));
          }
        });
  }

  private HeadQueue queue(String peer) {
    return queues.computeIfAbsent(peer, _ -> new HeadQueue(state(), random.nextLong()));
  }

  private static boolean exchangesHeads(Peer peer) {
    return peer.member() && peer.state() != Peer.State.REMOVED;
  }

  private Optional<Peer> peer(String node) {
    return status.get().peers().stream()
        .filter(peer -> peer.node().equals(node) && peer.state() != Peer.State.REMOVED)
        .findFirst();
  }

  /**
   * Whether no further head is to be expected from a log's writer. That is so if its node is not a
   * peer, writes under another incarnation now, or has never signed the log and exchanges no heads.
   */
  private boolean isOrphan(Origin origin) {
    if (origin.node().equals(current.node())) {
      return !origin.equals(replica.get().current());
    }
    Optional<Peer> writer = peer(origin.node());
    return writer.isEmpty()
        || !writing.getOrDefault(origin.node(), origin).equals(origin)
        || (state().log(origin).latestByWriter().isEmpty() && !exchangesHeads(writer.get()));
  }

  /** A custodian waits until it has all that its live peers have, and none of them disagrees. */
  private boolean needsCustodian(Origin origin) {
    GossipStatus now = status.get();
    long version = replica.get().version(origin);
    return now.writable()
        && isOrphan(origin)
        && now.peers().stream()
            .noneMatch(
                peer -> peer.state() == Peer.State.LIVE && peer.known().get(origin) > version)
        && now.forks().values().stream()
            .flatMap(List::stream)
            .noneMatch(fork -> fork.origin().equals(origin));
  }
}
