package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.ForkResolver.Next;
import io.parley.replica.DisplacedCells;
import io.parley.replica.OriginState;
import io.parley.replica.RepairStore;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The last phase of resolving a fork, after this node has removed its own side ({@link
 * ForkResolver}). It first waits until gossip has brought the side that is kept. Gossip does not
 * bring back older cells that the removed side had replaced, so it then reads the peer's named
 * cells, origin by origin, and stores those that are missing here.
 */
final class ForkFetch {
  /**
   * The ticks without progress before the peer is asked again, which makes it start its pages anew.
   */
  private static final int RETRY_TICKS = 3;

  private final ForkResolution resolution;
  private final Replica replica;
  private final RepairStore rows;
  private final Gossip gossip;
  private final Committer committer;
  private final PeerReader reader;

  /** The origins whose named cells are still to be compared with the peer's. */
  private final Deque<Origin> unchecked;

  /** The version up to which the first of those origins has been compared. */
  private long checked;

  /** The version of the forked origin at the last step, by which progress is noticed. */
  private long fetched;

  /** Starts at its limit, so that the first step asks the peer at once. */
  private int idleTicks = RETRY_TICKS;

  ForkFetch(
      ForkResolution resolution,
      Replica replica,
      RepairStore rows,
      Gossip gossip,
      Committer committer,
      PeerReader reader) {
    this.resolution = resolution;
    this.replica = replica;
    this.rows = rows;
    this.gossip = gossip;
    this.committer = committer;
    this.reader = reader;
    this.unchecked = new ArrayDeque<>(replica.state().origins().keySet());
    this.fetched = replica.state().version(resolution.origin());
  }

  void tick() {
    idleTicks++;
  }

  Next step(ClockReading now) {
    long version = replica.state().version(resolution.origin());
    if (version >= resolution.target()) {
      return unchecked.isEmpty() ? Next.DONE : restore(unchecked.element(), now);
    }
    if (version > fetched) {
      fetched = version;
      idleTicks = 0;
      return Next.STEP;
    }
    if (idleTicks >= RETRY_TICKS) {
      idleTicks = 0;
      // Neither node exchanges cells of an origin while it believes in a fork. So forget the fork
      // here, and send the digest that makes the peer forget it too.
      gossip.cluster().faults.resolved(resolution.origin());
      gossip.compareAnew(resolution.peer(), now);
    }
    return Next.WAIT;
  }

  /**
   * Takes one step of copying the named cells of an origin that the peer has and this node lacks.
   * An origin that has a fork of its own with the peer is skipped.
   */
  private Next restore(Origin origin, ClockReading now) {
    String peer = resolution.peer();
    VersionVector known = gossip.cluster().peers.known(peer);
    // The peer has sent no digest yet, so every origin would wrongly look complete.
    if (known.size() == 0) {
      return Next.WAIT;
    }
    OriginState here = replica.state().of(origin);
    boolean forked =
        !origin.equals(resolution.origin()) && gossip.cluster().faults.apart(peer).contains(origin);
    if (forked || checked >= Math.min(here.version(), known.get(origin))) {
      unchecked.remove();
      checked = 0;
      return Next.STEP;
    }
    RepairMessage.Cells cells = reader.cells(peer, origin, checked).orElse(null);
    if (cells == null) {
      return Next.WAIT;
    }
    // The removed side may have deleted some of the peer's cells, and purged the tombstones since.
    // Those deletions are written again first, so that restoring the cells does not undo them.
    if (resolution.purged() > 0) {
      WriteBatch batch = committer.begin(now);
      DisplacedCells.deleteAgain(
          replica, cells.delta(), resolution.origin(), resolution.purged(), batch);
      committer.commit(batch);
    }
    DisplacedCells.restore(replica, cells.delta()).ifPresent(this::write);
    // Equal hashes over all named cells of the origin mean that nothing more is missing.
    checked = cells.hash().equals(here.cells().digest()) ? Long.MAX_VALUE : cells.delta().to();
    return Next.STEP;
  }

  private void write(RepairStore.Rewrite rewrite) {
    // The rewrite bypasses the replica. abandon() makes it read its state from the store again,
    // even if the rewrite throws.
    committer.abandon();
    rows.rewrite(rewrite);
    committer.refresh();
  }
}
