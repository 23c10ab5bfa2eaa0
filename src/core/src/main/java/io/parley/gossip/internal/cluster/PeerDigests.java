package io.parley.gossip.internal.cluster;

import io.parley.crdt.Bucket;
import io.parley.gossip.BriefMessage;
import io.parley.gossip.BucketAnswer;
import io.parley.gossip.BucketRequest;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.gossip.internal.recovery.Retry;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.merkle.Hash;
import io.parley.replica.Digest;
import io.parley.replica.DigestPart;
import io.parley.replica.PartialDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Turns peers' shortened digests ({@link BriefMessage}) into full ones. A digest is a hash tree
 * over buckets of origins. Buckets that match a digest here are copied, and the others are fetched
 * from the peer.
 *
 * <p>A fetch is for one digest, however the peer changes meanwhile, so it ends under any load. The
 * peer's later messages wait for it. They also make this node repeat a request that seems lost. A
 * fetch that has stalled gives way to a new one, which reuses its buckets.
 */
public final class PeerDigests {
  /** Bounds the work when many peers differ at once. The others' digests count as lost. */
  static final int MAX_FETCHES = 8;

  /** A peer has a few exchanges with this node at a time. */
  private static final int MAX_WAITING = 4;

  /** Sends a request for buckets. */
  public interface Requests {
    void send(String peer, Hash digest, List<Bucket> buckets);
  }

  private static final class BucketFetch {
    private final BriefMessage message;
    private final PartialDigest digest;

    /** The peer's later messages, which are expanded once this fetch has ended. */
    private final ArrayDeque<BriefMessage> waiting = new ArrayDeque<>();

    private long progressed;
    private final Retry request;

    BucketFetch(BriefMessage message, long elapsed, Retry request) {
      this.request = request;
      this.message = message;
      this.digest = new PartialDigest(message.digest().hash());
      this.progressed = elapsed;
    }
  }

  private final Map<String, BucketFetch> fetches = new TreeMap<>();

  /** By peer, its last digest that is known in full. Its next one probably differs little. */
  private final Map<String, Digest> latest = new HashMap<>();

  /**
   * The result of the last fetch from any peer. Peers mostly agree, so it supplies buckets for
   * others.
   */
  private Digest lastFetched = Digest.EMPTY;

  /** The buckets that the last abandoned fetch had found. */
  private Digest lastStalled = Digest.EMPTY;

  private final RoundTrips trips;

  PeerDigests(RoundTrips trips) {
    this.trips = trips;
  }

  /** Takes a digest that a peer has sent in full. It makes a fetch for an earlier one needless. */
  public void add(DigestMessage message) {
    String peer = message.sender().node();
    if (fetches.remove(peer) != null) {
      latest.put(peer, message.digest());
    }
  }

  /** The message in full; empty if it has to wait for a fetch. */
  public Optional<DigestMessage> expand(
      BriefMessage message, Digest own, long elapsed, Requests requests) {
    String peer = message.sender().node();
    for (Digest base : List.of(own, latest.getOrDefault(peer, lastFetched))) {
      Optional<Digest> full = message.digest().inFull(base);
      if (full.isPresent()) {
        // An earlier digest must not be handled after this one, so it counts as lost.
        fetches.remove(peer);
        latest.put(peer, full.get());
        return Optional.of(message.with(full.get()));
      }
    }
    BucketFetch fetch = fetches.get(peer);
    if (fetch != null) {
      fetch.waiting.add(message);
      if (fetch.waiting.size() > MAX_WAITING) {
        fetch.waiting.remove();
      }
      if (!fetch.request.isPending(LossRecovery.LOST_MICROS)) {
        ask(fetch, requests);
      }
    } else if (fetches.size() < MAX_FETCHES) {
      BucketFetch begun = new BucketFetch(message, elapsed, new Retry(trips, peer));
      fetches.put(peer, begun);
      ask(begun, requests);
    }
    return Optional.empty();
  }

  /** Takes an answer, and returns the messages that are complete now. */
  public List<DigestMessage> add(BucketAnswer answer, Digest own, long elapsed, Requests requests) {
    String peer = answer.sender().node();
    BucketFetch fetch = fetches.get(peer);
    if (fetch == null) {
      return List.of();
    }
    // Collect every digest that might have a bucket of the wanted one. A bucket with the right hash
    // is copied from them, and need not be fetched.
    List<Digest> sources = new ArrayList<>(List.of(own, lastFetched, lastStalled));
    sources.add(fetch.message.digest().over(own));
    sources.add(fetch.message.digest().over(latest.getOrDefault(peer, own)));
    fetches.values().forEach(other -> sources.add(other.digest.found()));
    boolean progress = false;
    for (DigestPart part : answer.parts()) {
      progress |= fetch.digest.add(part, sources);
    }
    if (!fetch.digest.missing(1).isEmpty()) {
      if (progress) {
        fetch.progressed = elapsed;
        fetch.request.done();
        ask(fetch, requests);
      }
      return List.of();
    }
    fetches.remove(peer);
    List<DigestMessage> complete = new ArrayList<>();
    fetch
        .digest
        .complete()
        .ifPresent(
            full -> {
              lastFetched = full;
              latest.put(peer, full);
              complete.add(fetch.message.with(full));
              fetch.waiting.forEach(
                  next -> expand(next, own, elapsed, requests).ifPresent(complete::add));
            });
    return Collections.unmodifiableList(complete);
  }

  private static void ask(BucketFetch fetch, Requests requests) {
    fetch.request.sent();
    requests.send(
        fetch.message.sender().node(),
        fetch.digest.root(),
        fetch.digest.missing(BucketRequest.MAX_BUCKETS));
  }

  /** Gives up fetches that have stalled. The peer may have forgotten that digest. */
  void expire() {
    for (BucketFetch fetch : List.copyOf(fetches.values())) {
      if (trips.hasExpired(fetch.progressed, LossRecovery.MAX_QUIET_MICROS)
          && !fetch.request.isPending(0)) {
        fetches.remove(fetch.message.sender().node());
        lastStalled = fetch.digest.found();
      }
    }
  }

  /** Forgets a peer that has restarted or lost its place. */
  void forget(String peer) {
    fetches.remove(peer);
    latest.remove(peer);
  }
}
