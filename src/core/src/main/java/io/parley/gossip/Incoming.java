package io.parley.gossip;

import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.join.Incarnations;
import io.parley.gossip.internal.join.Joining;
import io.parley.gossip.internal.peer.Peers;
import io.parley.gossip.internal.peer.Trust;
import io.parley.gossip.internal.receive.DeltaHandler;
import io.parley.gossip.internal.receive.DigestHandler;
import io.parley.gossip.internal.receive.ForkDetector;
import io.parley.gossip.internal.receive.Reconciliation;
import io.parley.gossip.internal.receive.RelayCheck;
import io.parley.gossip.internal.receive.Returns;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.send.PageFeeder;
import io.parley.gossip.internal.send.Probes;
import io.parley.gossip.internal.send.SendPause;
import io.parley.gossip.internal.turn.Turn;
import io.parley.replica.Refusal;
import io.parley.replica.RefusedException;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for messages from peers. It refuses those of unknown and removed nodes, and those
 * beyond a peer's rate limit ({@link Trust}). It hands the others to the handler for their kind.
 */
final class Incoming {
  private final Replica replica;
  private final Outgoing outgoing;
  private final Turn turn;
  private final Peers peers;
  private final Trust trust;
  private final ForkDetector forks;
  private final DigestHandler digests;
  private final DeltaHandler deltas;
  private final RelayCheck relays;
  final Acknowledgements acks;
  final MissingBodies bodies;
  final PageFeeder feeder;
  final Probes probes;
  final Returns returns;
  private final Reconciliation reconciliation;
  private Consumer<RepairMessage> repairs = message -> {};
  private long received;

  Incoming(
      Replica replica,
      ClusterView cluster,
      Joining joining,
      Incarnations incarnations,
      SendPause sendPause,
      Outgoing outgoing,
      Turn turn) {
    this.replica = replica;
    this.outgoing = outgoing;
    this.turn = turn;
    this.peers = cluster.peers;
    this.trust = cluster.trust;
    this.forks = new ForkDetector(cluster, incarnations, outgoing, turn);
    this.acks = new Acknowledgements(replica, cluster, outgoing, turn);
    this.bodies = new MissingBodies(replica, cluster, outgoing, turn);
    this.reconciliation = new Reconciliation(replica, cluster, outgoing, turn);
    this.feeder = new PageFeeder(replica, cluster, outgoing, turn);
    this.probes = new Probes(cluster, outgoing);
    this.returns = new Returns(replica, cluster, outgoing, turn);
    this.digests =
        new DigestHandler(
            replica,
            cluster,
            acks::onDigest,
            joining,
            sendPause,
            forks,
            reconciliation,
            feeder,
            outgoing,
            turn);
    this.relays = new RelayCheck(cluster, turn);
    this.deltas = new DeltaHandler(cluster, joining, forks, relays, outgoing, turn);
  }

  void receive(Message message, WriteBatch batch) {
    received++;
    String from = message.sender().node();
    Refusal refusal = refusalOfSender(from);
    if (refusal != null) {
      turn.refuse(refusal);
      // Unknown names get no budget, because nothing bounds their number.
      if (refusal == Refusal.REMOVED_PEER) {
        ignoreIfFlooding(from);
        returns.onRefused(message);
      }
      return;
    }
    if (!returns.accepts(message)) {
      if (!(message instanceof PushMessage)) {
        ignoreIfFlooding(from);
      }
      return;
    }
    // Heads come from another thread, so they do not show that the peer's writer works.
    if (!(message instanceof HeadMessage)) {
      peers.heard(from, turn.round(), batch.now());
    }
    if (!isWithinBudget(message, from)) {
      turn.refuse(Refusal.TOO_MANY_MESSAGES);
      ignoreIfFlooding(from);
      return;
    }
    long before = syncs();
    try {
      handle(message, batch);
    } catch (RefusedException e) {
      forks.refused(e, from);
    }
    if (message instanceof PageMessage && syncs() == before) {
      trust.chargeUselessPage(from, turn.elapsed());
    }
    deltas.retryUnwitnessed(batch);
  }

  void round(long elapsed) {
    acks.round();
    deltas.round(elapsed);
    relays.round();
  }

  private void ignoreIfFlooding(String from) {
    if (trust.isFlood(from, turn.elapsed())) {
      outgoing.ignore(from);
    }
  }

  private void handle(Message message, WriteBatch batch) throws RefusedException {
    switch (message) {
      case PushMessage push -> {
        deltas.onPush(push, batch);
        acks.onPush(push, batch);
      }
      case Ack ack -> acks.onAck(ack, batch);
      case AckRequest request -> acks.onRequest(request);
      case PageRequest request -> feeder.onRequest(request);
      case PageMessage page -> deltas.onPage(page, batch);
      case DigestMessage digest -> digests.onDigest(digest, batch);
      case BriefMessage brief -> digests.onBrief(brief, batch);
      case BucketRequest request -> turn.afterCommit(() -> outgoing.answer(request, turn.now()));
      case RepairMessage repair -> {
        if (repair instanceof RepairMessage.Cells cells) {
          reconciliation.onCells(cells, batch);
        } else if (repair instanceof RepairMessage.Entries entries) {
          bodies.onEntries(entries, batch);
        }
        turn.afterCommit(() -> repairs.accept(repair));
      }
      case HeadMessage head -> relays.receive(head, batch);
      case BucketAnswer answer -> digests.onBuckets(answer, batch);
      case ForkMessage fork -> forks.onFork(fork, batch);
      default -> turn.refuse(Refusal.UNKNOWN_KIND);
    }
  }

  /**
   * Whether the message is within its sender's budget. Pushes and acknowledgements have no budget,
   * because they match writes in number and cost no more.
   */
  private boolean isWithinBudget(Message message, String from) {
    if (message instanceof PageMessage) {
      return trust.admitsPage(from, turn.elapsed());
    }
    if (message instanceof ForkMessage) {
      return trust.admitsForkClaim(from, turn.elapsed());
    }
    return message instanceof PushMessage
        || message instanceof Ack
        || trust.admitsRequest(from, turn.elapsed());
  }

  private @Nullable Refusal refusalOfSender(String from) {
    if (from.equals(replica.state().current().node())) {
      return Refusal.OWN_NODE;
    }
    if (peers.isRemoved(from)) {
      return Refusal.REMOVED_PEER;
    }
    return peers.isKnown(from) ? null : Refusal.UNKNOWN_PEER;
  }

  void onRepair(Consumer<RepairMessage> handler) {
    repairs = handler;
  }

  long received() {
    return received;
  }

  long syncs() {
    return deltas.syncs();
  }
}
