package io.parley.gossip.internal.receive;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Gossip;
import io.parley.gossip.PageMessage;
import io.parley.gossip.PageRun;
import io.parley.gossip.PushMessage;
import io.parley.gossip.internal.cluster.ClusterView;
import io.parley.gossip.internal.join.Joining;
import io.parley.gossip.internal.peer.Faults;
import io.parley.gossip.internal.peer.Peers;
import io.parley.gossip.internal.peer.Trust;
import io.parley.gossip.internal.recovery.HeldPages;
import io.parley.gossip.internal.recovery.HoldbackQueue;
import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.gossip.internal.recovery.RoundTrips;
import io.parley.gossip.internal.send.Outgoing;
import io.parley.gossip.internal.send.PageOffers;
import io.parley.gossip.internal.turn.Turn;
import io.parley.merkle.Hash;
import io.parley.replica.Delta;
import io.parley.replica.Digest;
import io.parley.replica.Refusal;
import io.parley.replica.RefusedException;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the cells that peers send in pages and pushes. {@link Gossip} explains the terms.
 *
 * <p>A push is applied once this node has all that its writer had seen (I10), and waits in the
 * {@link HoldbackQueue} until then. A page waits in {@link HeldPages} if it ends inside a commit
 * (I13), or if it is <b>unwitnessed</b>: it has more of a live node's writes than that node has
 * announced itself (I12). {@link DeltaAdmission} then decides how much of either may be staged.
 *
 * <p>For example, n2 reads an order that n1 wrote, and writes its invoice. If n2's push arrives
 * first, it is held. When n1's push or a page brings the order, the invoice is applied in the same
 * turn. If n1's push was lost, this node asks n2 for a page, because n2 has both writes.
 */
public final class DeltaHandler {
  private final Joining joining;
  private final ForkDetector forks;
  private final Outgoing outgoing;
  private final Turn turn;
  private final Peers peers;
  private final Faults faults;
  private final Trust trust;
  private final LossRecovery recovery;
  private final RoundTrips trips;
  private final HoldbackQueue holdback;
  private final HeldPages pages;
  private final DeltaAdmission admission;

  public DeltaHandler(
      ClusterView cluster,
      Joining joining,
      ForkDetector forks,
      RelayCheck relays,
      Outgoing outgoing,
      Turn turn) {
    this.joining = joining;
    this.forks = forks;
    this.outgoing = outgoing;
    this.turn = turn;
    this.admission = new DeltaAdmission(cluster, joining, relays, outgoing, turn);
    this.peers = cluster.peers;
    this.faults = cluster.faults;
    this.trust = cluster.trust;
    this.recovery = cluster.recovery;
    this.trips = cluster.trips;
    this.holdback = cluster.recovery.holdback();
    this.pages = cluster.recovery.heldPages();
  }

  /** How many pages and pushes have brought something new. */
  public long syncs() {
    return admission.syncs();
  }

  /**
   * Applies a page, or holds it and asks for the next one. A page that builds on cells which are
   * neither here nor held is refused as a gap.
   */
  public void onPage(PageMessage page, WriteBatch batch) throws RefusedException {
    String from = page.sender().node();
    for (Delta delta : page.deltas()) {
      if (delta.origin().equals(batch.current())) {
        forks.checkOwnVersion(from, delta.to(), batch);
      } else if (delta.origin().equals(page.sender())) {
        peers.states(page.sender(), delta.to());
      }
    }
    // A page may name the digest that it builds on by its hash. If that digest is forgotten here,
    // nobody can tell whether the page leaves a gap, so it is refused.
    Hash basisHash = page.basis();
    Digest basis = basisHash == null ? null : outgoing.sentDigest(basisHash).orElse(null);
    VersionVector needs = basis == null ? page.have() : basis.vector().merge(page.have());
    PageRun run =
        basisHash != null && basis == null
            ? null
            : pages.join(
                from,
                new PageRun(needs, page.deltas(), page.end(), page.more(), turn.elapsed()),
                batch.result().version());
    if (run == null) {
      turn.refuse(Refusal.GAP);
      trips.doubt(from);
      return;
    }
    // An offer is an empty page that only says that the peer has more. Several peers usually offer
    // the same cells, so LossRecovery picks whom to ask.
    if (PageOffers.isOffer(page)) {
      if (recovery.accepts(from, turn.elapsed())) {
        ask(from);
      }
      return;
    }
    // Apply the pages if they can be committed now, or have nothing new. Otherwise hold them, and
    // ask for the page that continues them.
    if (!pages.awaitsPage(from, run) || batch.result().version().covers(HeldPages.versions(run))) {
      applyPages(from, run, basis, batch);
    } else if (pages.hold(from, run, false)) {
      // Holding the page is progress too: the request for it is answered, the backoff ends, and the
      // request for the next page is open from now on.
      recovery.responded(from);
      recovery.news(true, turn.elapsed());
      recovery.requested(from, turn.elapsed());
      turn.afterCommit(() -> outgoing.requestPage(from, HeldPages.versions(run)));
    }
  }

  /** Repeats page requests that had no response, and drops pages that have waited too long. */
  public void round(long elapsed) {
    pages
        .all()
        .forEach(
            (peer, run) -> {
              if (pages.hasExpired(peer, run) || insistsOnDisputedOrigin(peer, run)) {
                pages.drop(peer);
              } else if (!pages.isComplete(peer) && recovery.asksAgain(peer, run, elapsed)) {
                outgoing.requestPage(peer, HeldPages.versions(run));
              }
            });
  }

  /**
   * Renews a peer's claim to the unwitnessed cells in its held pages, and returns whether one of
   * their origins is disputed by now, so that the pages should be dropped.
   *
   * <p>Suppose that n2's pages have n3's version 9, and n3, which is slow, has announced only 7.
   * {@link Trust} disputes n3's origin only if peers go on sending version 9 for several rounds.
   * But n2 is not asked again while its pages are kept for a slow witness, so the claim would
   * lapse. Each round therefore renews it here. Other held pages are left alone: they either wait
   * for a further page, or do not keep the peer from being asked again.
   */
  private boolean insistsOnDisputedOrigin(String peer, PageRun run) {
    if (!pages.isKept(peer) || !pages.isComplete(peer)) {
      return false;
    }
    List<Delta> waiting =
        run.deltas().stream()
            .filter(delta -> delta.to() > trust.witnessed(peer, delta.origin(), turn.round()))
            .toList();
    waiting.forEach(delta -> trust.insisted(delta, turn.round()));
    return waiting.stream().map(Delta::origin).anyMatch(trust.disputed(turn.round())::contains);
  }

  /** Applies held pages whose writers have now announced all that is in them. */
  public void retryUnwitnessed(WriteBatch batch) {
    pages
        .all()
        .forEach(
            (peer, run) -> {
              if (pages.isComplete(peer)
                  && admission.unwitnessed(peer, run.deltas(), batch).isEmpty()) {
                pages.drop(peer);
                try {
                  if (HeldPages.follows(run, batch.result().version())) {
                    applyPages(peer, run, null, batch);
                  }
                } catch (RefusedException e) {
                  forks.refused(e, peer);
                }
              }
            });
  }

  /**
   * Applies pages that need no further page. It holds them again if they still need a witness, and
   * asks for the next page if that can bring progress.
   *
   * @param basis this node's digest that the pages build on, if the sender named it by its hash
   */
  private void applyPages(String from, PageRun run, @Nullable Digest basis, WriteBatch batch)
      throws RefusedException {
    WriteBatch.Applied applied = applyAndRetryHeld(from, run.deltas(), batch);
    if (applied.advanced()) {
      recovery.responded(from);
      pages.applied(from, run);
    }
    // Keep unwitnessed pages for retryUnwitnessed if none of their cells could be applied, or if
    // their writer is slow: a newer page would again be ahead of its announcements.
    if (!applied.beyond().isEmpty()) {
      Set<Origin> awaited = admission.unwitnessed(from, run.deltas(), batch);
      boolean slow = awaited.stream().map(Origin::node).anyMatch(trips::isSlow);
      if (slow || (!applied.advanced() && !awaited.isEmpty())) {
        pages.hold(from, run, slow);
      }
    }
    // Do not ask for more if a clock or a limit of trust held cells back: the same page would come
    // again. Do ask if the batch was merely full (isCut, which is unrelated to a log's cut).
    boolean whole = applied.ahead() == null && applied.beyond().isEmpty();
    boolean asksForMore = (applied.advanced() && whole && run.more()) || applied.isCut();
    if (applied.advanced()) {
      recovery.news(asksForMore, turn.elapsed());
    } else {
      recovery.nothingNew(turn.elapsed());
    }
    if (asksForMore) {
      recovery.requested(from, turn.elapsed());
      turn.afterCommit(() -> outgoing.ask(from, turn.now(), basis));
    }
  }

  private void ask(String peer) {
    turn.afterCommit(() -> outgoing.ask(peer, turn.now(), null));
  }

  public void onPush(PushMessage push, WriteBatch batch) throws RefusedException {
    if (!push.delta().origin().equals(push.sender())) {
      throw new RefusedException(
          Refusal.FOREIGN_ORIGIN,
          push.delta().origin(),
          "push: got origin " + push.delta().origin() + ", want its sender's " + push.sender());
    }
    peers.states(push.sender(), push.delta().to());
    if (!isApplied(push, batch)) {
      applyOrHold(holdback.withEarlierPieces(push), batch);
    }
  }

  private void applyOrHold(PushMessage push, WriteBatch batch) throws RefusedException {
    if (isReady(push, batch)) {
      if (applyAndRetryHeld(push.sender().node(), List.of(push.delta()), batch).isCut()) {
        ask(push.sender().node());
      }
      return;
    }
    if (!holdback.add(push, turn.elapsed())) {
      turn.refuse(Refusal.HOLD_FULL);
    }
    if (recovery.asksForHeld(push.sender().node(), turn.elapsed())) {
      ask(push.sender().node());
    }
  }

  private static boolean isApplied(PushMessage push, WriteBatch batch) {
    return push.delta().to() <= batch.version(push.delta().origin());
  }

  /** Whether a push is whole, continues its origin without a gap, and has its causes here. */
  private boolean isReady(PushMessage push, WriteBatch batch) {
    if (HoldbackQueue.isPiece(push) || !push.delta().joins(batch.version(push.delta().origin()))) {
      return false;
    }
    String from = push.sender().node();
    // A push waits for all that its sender had seen, except origins that cannot arrive: forked with
    // this sender, disputed, or over its budget. Forks with other peers do not count, because a
    // liar could invent one to let a push overtake its causes (I10).
    Set<Origin> neverArriving = faults.apart(from);
    neverArriving.addAll(trust.disputed(turn.round()));
    return push.seen().asMap().entrySet().stream()
        .allMatch(
            e ->
                batch.version(e.getKey()) >= e.getValue()
                    || neverArriving.contains(e.getKey())
                    || (joining.done()
                        && trust.isOverBudget(from, e.getKey(), batch, turn.elapsed())));
  }

  /** Stages deltas, and then the held pushes that have waited for them. */
  private WriteBatch.Applied applyAndRetryHeld(String from, List<Delta> deltas, WriteBatch batch)
      throws RefusedException {
    WriteBatch.Applied applied = admission.stage(from, deltas, batch);
    if (applied.advanced()) {
      retryHeld(batch);
    }
    return applied;
  }

  /** Applies the held pushes that have become ready. Each of them may make further ones ready. */
  private void retryHeld(WriteBatch batch) {
    for (boolean again = true; again; ) {
      again = false;
      for (PushMessage push : holdback.take(p -> isApplied(p, batch) || isReady(p, batch))) {
        String from = push.sender().node();
        if (!isApplied(push, batch) && !peers.isRemoved(from)) {
          try {
            WriteBatch.Applied applied = admission.stage(from, List.of(push.delta()), batch);
            again |= applied.advanced();
            if (applied.isCut()) {
              ask(from);
            }
          } catch (RefusedException e) {
            forks.refused(e, from);
          }
        }
      }
    }
  }
}
