package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.ForkRefusedException.Reason;
import io.parley.gossip.ForkResolver.Next;
import io.parley.gossip.ForkResolver.Request;
import io.parley.replica.ForkComparison;
import io.parley.replica.LocalRecord;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Decides whether this node may give up its side of a fork, and begins the {@link ForkResolution}
 * if so. {@link ForkResolver} calls it while no resolution is under way.
 *
 * <p>Suppose that n1 and n3 have one side of n1's origin, and n2 has the other. There are three
 * cases:
 *
 * <ul>
 *   <li>n1 is the origin's own node. It writes its side again, as <b>copies</b> under a new
 *       incarnation. It refuses if it has done so before, because that would double the writes.
 *   <li>n3 writes nothing again. It refuses until it has n1's copies, or the writes would be lost.
 *   <li>With {@link Request#discard}, either node drops its side without copies.
 * </ul>
 *
 * <p>Each step runs the checks from the top. The comparison and the search for copies keep their
 * progress in {@link PeerComparison}.
 */
final class ForkDecision {
  /** How long to wait for contradicting signed heads. An unsigned side never gives any. */
  private static final int EVIDENCE_TICKS = 10;

  private final Replica replica;
  private final LocalRecord.Source records;
  private final Gossip gossip;
  private final Committer committer;
  private final Supplier<ClockReading> clock;
  private final Predicate<Origin> hasEvidence;
  private final ForkSides sides;
  private final PeerComparison compared;
  private final SideRemoval removal;

  ForkDecision(
      Replica replica,
      LocalRecord.Source records,
      Gossip gossip,
      Committer committer,
      Supplier<ClockReading> clock,
      Predicate<Origin> hasEvidence,
      ForkSides sides,
      PeerComparison compared,
      SideRemoval removal) {
    this.replica = replica;
    this.records = records;
    this.gossip = gossip;
    this.committer = committer;
    this.clock = clock;
    this.hasEvidence = hasEvidence;
    this.sides = sides;
    this.compared = compared;
    this.removal = removal;
  }

  /**
   * Takes one step. Returns {@link Next#DONE} only if the fork was resolved before. A step that
   * begins the resolution returns what {@code save} does.
   *
   * @param idleTicks how long the call has been waiting without progress
   * @param save commits the new resolution together with further writes
   */
  Next step(
      Request request, int idleTicks, BiFunction<ForkResolution, Consumer<WriteBatch>, Next> save) {
    Origin origin = request.origin();
    boolean own = origin.node().equals(replica.state().current().node());
    String named = request.peer();
    ForkResolution done = ForkResolution.read(records, origin).orElse(null);
    // This origin was resolved here before. A repeated call succeeds if the fork with that peer is
    // gone. Otherwise its own node refuses, because a second set of copies could double writes.
    if (done != null) {
      named = named == null ? done.peer() : named;
      if (!sides.others(origin).contains(named)) {
        return Next.DONE;
      }
      if (own && !request.discard()) {
        throw new ForkRefusedException(
            Reason.UNSAFE,
            "fork: this node has already given up a side of %s; resolve it at %s now"
                .formatted(origin, named));
      }
    }
    String peer = sides.choose(origin, named);
    // Without a named peer, the origin's own node gives up only a minority's side, so it must hear
    // all live peers first. Other nodes follow its choice: checkCopies requires its copies.
    if (own && named == null) {
      if (!sides.areKnown(origin)) {
        return Next.WAIT;
      }
      sides.requireMinority(origin);
    }
    // The copies need an origin that is not the forked one, so start a new incarnation first.
    if (origin.equals(replica.state().current())) {
      gossip.turns().endIncarnation();
      committer.commit(committer.begin(clock.get()));
      return Next.STEP;
    }
    sides.requireReadable(peer);
    Next next = compared.step(origin, peer, ForkComparison.Bounds.NONE);
    return next == Next.DONE ? decide(request, own && !request.discard(), idleTicks, save) : next;
  }

  /**
   * Checks the finished comparison, and begins the resolution if that is safe.
   *
   * @param rewrites whether this node will write its side again
   */
  private Next decide(
      Request request,
      boolean rewrites,
      int idleTicks,
      BiFunction<ForkResolution, Consumer<WriteBatch>, Next> save) {
    Origin origin = request.origin();
    ForkComparison found = compared.result();
    if (!request.discard() && !compared.checks().checkCopies(rewrites)) {
      return Next.STEP;
    }
    // If the versions differ and neither node has found a fork, gossip still exchanges this origin.
    // The peer may then take this side's last writes, and
    // writing them again would double them.
    boolean mayStillConverge =
        rewrites
            && found.version() != found.peerVersion()
            && !gossip.cluster().faults.apart(compared.peer()).contains(origin);
    // Compare again later in that case, or if this side has grown since it was compared.
    if (mayStillConverge
        || (!request.discard() && found.version() != replica.state().version(origin))) {
      compared.discard();
      return Next.WAIT;
    }
    if (rewrites) {
      compared.checks().requireAmounts(request, 0);
    }

    // Two signed heads that contradict each other are the evidence of the fork. The removal
    // withdraws this side's head, so give the nodes time to exchange them first.
    if (found.logsDiffer() && !hasEvidence.test(origin) && idleTicks < EVIDENCE_TICKS) {
      return Next.WAIT;
    }
    return save.apply(
        ForkResolution.begin(origin, compared.peer(), rewrites, found),
        batch -> removal.plan(found, request.readers(), batch));
  }
}
