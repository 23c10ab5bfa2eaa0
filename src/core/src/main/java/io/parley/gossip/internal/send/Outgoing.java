package io.parley.gossip.internal.send;

import io.parley.crdt.Bucket;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.BriefMessage;
import io.parley.gossip.BucketRequest;
import io.parley.gossip.ClockReading;
import io.parley.gossip.DigestMessage;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.gossip.Fork;
import io.parley.gossip.ForkMessage;
import io.parley.gossip.HeadMessage;
import io.parley.gossip.Message;
import io.parley.gossip.NodeReport;
import io.parley.gossip.PageMessage;
import io.parley.gossip.PageRequest;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Transport;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.head.SignedHeads;
import io.parley.gossip.internal.peer.Faults;
import io.parley.gossip.internal.peer.Peers;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.head.PrefixProof;
import io.parley.merkle.Hash;
import io.parley.replica.Delta;
import io.parley.replica.Digest;
import io.parley.replica.Limits;
import io.parley.replica.Page;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds and sends this node's pushes, digests and pages. They contain only committed state (I1).
 * It fits each message to the size limit.
 */
public final class Outgoing {
  /**
   * How much the single writer reads at once for a peer that is far behind. Writes wait meanwhile.
   */
  private static final int PAGE_BYTES = 512 * 1024;

  /**
   * A digest of up to this many origins is sent in full. It fits 2 KiB even with the longest node
   * ids.
   */
  private static final int MAX_FULL_ORIGINS = 10;

  /** A smaller page is sent without an offer, because a duplicate costs less than asking. */
  private static final int OFFER_BYTES = 2048;

  private final Replica replica;
  private final SentDigests digests;
  private final Transport transport;
  private final RoundTrips trips;
  private final Faults faults;
  private final Peers peers;
  private final SignedHeads heads;
  private final SendPause sendPause;

  private int maxMessageBytes;
  private @Nullable NodeReport report;
  private long sent;

  /** The state after the last write that was pushed. */
  private @Nullable ReplicaState pushed;

  public Outgoing(
      Replica replica,
      Transport transport,
      ClusterView cluster,
      SendPause sendPause,
      int maxMessageBytes) {
    this.replica = replica;
    this.digests = new SentDigests(replica.digest());
    this.transport = transport;
    this.trips = cluster.trips;
    this.faults = cluster.faults;
    this.peers = cluster.peers;
    this.heads = cluster.heads;
    this.sendPause = sendPause;
    this.maxMessageBytes = maxMessageBytes;
  }

  public void maxMessageBytes(int bytes) {
    maxMessageBytes = bytes;
  }

  /** Sets the report that digests carry from now on. */
  public void report(NodeReport latest) {
    report = latest;
  }

  /** Pushes the local writes of a committed batch to all peers. */
  public void push(WriteBatch batch) {
    if (sendPause.on()) {
      return;
    }
    batch
        .written()
        .ifPresent(
            delta -> {
              VersionVector seen = batch.seenAbove(impliedBy(delta));
              pushed = replica.state();
              if (seen.size() > Limits.MAX_MESSAGE_ORIGINS) {
                // The list of causes does not fit a message. Peers get this write in their next
                // round.
                return;
              }
              int room = maxMessageBytes - Message.ENVELOPE_BYTES;
              for (Delta piece : delta.cut(room - VectorWeight.of(seen))) {
                PushMessage push = new PushMessage(replica.state().current(), piece, seen);
                if (push.weight() <= room) {
                  sent++;
                  transport.broadcast(push);
                }
              }
            });
  }

  /**
   * Returns the versions that a push need not list. If the delta continues the last push, a peer
   * applies it only after that one, and so has all that this node had then.
   */
  private VersionVector impliedBy(Delta delta) {
    return pushed != null
            && pushed.current().equals(delta.origin())
            && pushed.version(delta.origin()) == delta.from()
        ? pushed.version()
        : VersionVector.EMPTY;
  }

  /** A round begins. */
  public void round(long elapsed) {
    digests.round(replica.digest(), elapsed, trips.allowance());
  }

  /** A digest that this node sent in brief; empty if that was long ago. */
  public Optional<Digest> sentDigest(Hash root) {
    return digests.find(root);
  }

  public void requestBuckets(String node, Hash digest, List<Bucket> buckets) {
    send(node, new BucketRequest(replica.state().current(), digest, buckets));
  }

  /** Sends the buckets of a digest, or the present digest in full if that one is forgotten. */
  public void answer(BucketRequest request, ClockReading now) {
    String node = request.sender().node();
    Digest digest = sentDigest(request.digest()).orElse(null);
    if (digest != null) {
      send(node, SentDigests.answer(replica.state().current(), digest, request.buckets()));
    } else {
      trips.doubt(node);
      fullDigest(node, trips.exchange(), now, Want.NOTHING, Answer.NEVER);
    }
  }

  /**
   * Asks a node for all that is missing here.
   *
   * @param known as for {@link SentDigests#brief}
   */
  public void ask(String node, ClockReading now, @Nullable Digest known) {
    digest(node, trips.exchange(), now, Want.ALL, Answer.NEVER, known);
  }

  /** Sends this node's digest, in brief if it is long. */
  public void digest(String node, long exchange, ClockReading now, Want want, Answer answer) {
    digest(node, exchange, now, want, answer, null);
  }

  private void digest(
      String node,
      long exchange,
      ClockReading now,
      Want want,
      Answer answer,
      @Nullable Digest known) {
    Origin self = replica.state().current();
    Digest digest = replica.digest();
    if (digest.size() > MAX_FULL_ORIGINS
        && !(want == Want.ALL && needsFullVector(node, digest.size()))) {
      send(
          node,
          new BriefMessage(
              self, exchange, now.wall(), digests.brief(digest, known), want, answer, report));
    } else {
      fullDigest(node, exchange, now, want, answer);
    }
  }

  private void fullDigest(String node, long exchange, ClockReading now, Want want, Answer answer) {
    Origin self = replica.state().current();
    Digest digest = replica.digest();
    if (digest.size() <= Limits.MAX_MESSAGE_ORIGINS) {
      send(node, new DigestMessage(self, exchange, now.wall(), digest, want, answer, report));
    }
  }

  /**
   * Whether to list all origins for a slow peer. Fetching buckets would take too many round trips,
   * and a digest may be forgotten before its hash comes back.
   */
  private boolean needsFullVector(String node, int origins) {
    return origins <= Limits.MAX_MESSAGE_ORIGINS && trips.isSlow(node);
  }

  /**
   * What a peer had committed when it asked for a page.
   *
   * @param basis the hash that stands for it, if the peer keeps that digest
   */
  public record PageBase(VersionVector has, @Nullable Hash basis) {}

  /**
   * Sends the next page to a peer, and returns it if it did. In a round, the peer asks several
   * nodes for the same lost cells. So a large page is then only offered, and the peer requests it
   * from one of them.
   *
   * @param held as in {@link PageRequest}; empty for the first page
   */
  Optional<PageMessage> page(String node, PageBase base, VersionVector held, Want want) {
    if (sendPause.on()) {
      return Optional.empty();
    }
    VersionVector has = base.has().merge(held);
    Hash basis = needsFullVector(node, has.size()) ? null : base.basis();
    // A page names what it builds on. The hash stands for the peer's digest, but not for held
    // pages.
    VersionVector listed = basis == null ? has : held;
    boolean offers = want == Want.LOST;
    int room = maxMessageBytes - Message.ENVELOPE_BYTES - VectorWeight.of(listed);
    Page page =
        Page.read(
            replica.store(),
            replica.state(),
            has,
            faults.apart(node),
            offers ? OFFER_BYTES : Math.min(PAGE_BYTES, room));
    // A peer that holds pages gets even an empty one, which tells it that it can commit them.
    if (page.deltas().isEmpty() && held.size() == 0) {
      return Optional.empty();
    }
    Origin self = replica.state().current();
    if (offers
        && (page.more() || page.deltas().stream().mapToLong(Delta::weight).sum() > OFFER_BYTES)) {
      send(node, PageOffers.from(self));
      return Optional.empty();
    }
    List<PrefixProof> proofs = heads.prove(page.deltas());
    if (!proofs.isEmpty()) {
      send(node, new HeadMessage.Proofs(self, proofs));
    }
    PageMessage message =
        new PageMessage(self, listed, basis, page.deltas(), page.more(), page.end());
    send(node, message);
    return Optional.of(message);
  }

  public void requestPage(String node, VersionVector held) {
    send(node, new PageRequest(replica.state().current(), held));
  }

  public void fork(String node, Fork fork) {
    send(node, new ForkMessage(replica.state().current(), fork));
  }

  public void send(String node, Message message) {
    if (!peers.avoids(node)) {
      sent++;
      transport.send(node, message);
    }
  }

  public void ignore(String node) {
    transport.ignore(node);
  }

  public long sent() {
    return sent;
  }
}
