package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.replica.Changes;
import io.parley.replica.CopyNote;
import io.parley.replica.Entry;
import io.parley.replica.OriginPages;
import io.parley.replica.OriginState;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Restamping;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import java.util.List;

/**
 * Runs the transactions of a node's single writer. Each is called a <b>turn</b>, and consists of
 * {@link #begin}, {@link Gossip#receive} for what has arrived, local writes on the batch, {@link
 * #commit}. Gossip sends nothing of a batch before it was committed, so it cannot send what may
 * still be lost (I1).
 *
 * <p>A commit that throws may still have reached the store. So the state is read from the store
 * again before the next turn.
 *
 * <p>Not thread-safe.
 */
public final class Committer {
  private final Replica replica;
  private final Gossip gossip;

  /**
   * Whether the store may differ from the replica's state in memory, which must then be read again.
   */
  private boolean reload;

  /** Creates a committer; {@code gossip} must use the same replica. */
  public Committer(Replica replica, Gossip gossip) {
    this.replica = replica;
    this.gossip = gossip;
  }

  /**
   * Begins a turn.
   *
   * @throws StoreException if an earlier write failed and the store still cannot be read
   */
  public WriteBatch begin(ClockReading reading) {
    refresh();
    WriteBatch batch = replica.begin(gossip.cluster().clocks.time(reading));
    gossip.turns().begun(reading, batch);
    return batch;
  }

  /**
   * Reads the state again if that is due; {@link #begin} does it too.
   *
   * @throws StoreException if the store cannot be read
   */
  public void refresh() {
    if (reload) {
      replica.reload();
      reload = false;
    }
  }

  /**
   * For Parley's other packages. Takes back the writes that a client has made twice in a failover,
   * as far as the batch's cells reveal them, so that this node never shows both. Call it after the
   * turn's messages, and again after its writes.
   *
   * @throws StoreException if the store fails; the caller must then call {@link #abandon}
   * @since 2.0.0
   */
  public void takeBack(WriteBatch batch) {
    gossip.lanes().takeBack(batch);
  }

  /**
   * Commits the batch, and then lets gossip send what follows from it.
   *
   * @throws StoreException if the store fails; nothing of the batch is visible, nothing was sent
   */
  public void commit(WriteBatch batch) {
    commitAndPublish(batch, () -> {});
  }

  /**
   * As {@link #commit(WriteBatch)}.
   *
   * @param publish makes the commit visible to readers, before any peer gets an acknowledgement
   */
  public void commitAndPublish(WriteBatch batch, Runnable publish) {
    ReplicaState before = replica.state();
    try {
      gossip.turns().staged(batch);
      if (!batch.isEmpty()) {
        gossip.turns().committing(batch);
        replica.store().write(batch.changes());
      }
    } catch (RuntimeException | Error e) {
      abandon();
      throw e;
    }
    if (!batch.isEmpty()) {
      replica.install(batch);
      if (batch.version(batch.current()) > before.version(batch.current())) {
        // The writes of one commit have consecutive timestamps. Leaving a gap after them lets a
        // peer tell where the commit ends, and so apply it whole (I13).
        replica.skipTimestamp();
      }
    }
    publish.run();
    gossip.turns().committed(before, batch);
  }

  /**
   * Gives up a turn whose batch could not be staged or committed, and makes the next {@link
   * #refresh} read the state from the store. Callers that change the store directly call it
   * beforehand for that second effect, so that the state is read again even if their change throws.
   */
  public void abandon() {
    gossip.turns().abandoned();
    reload = true;
  }

  /**
   * Tests whether the store accepts writes again. Rewrites existing data, then writes this many new
   * bytes.
   *
   * @throws StoreException if it does not
   */
  public void probe(ClockReading reading, int bytes) {
    begin(reading);
    OriginState own = replica.state().of(replica.state().current());
    try {
      if (own.version() > 0) {
        replica
            .store()
            .write(new Changes(own.origin(), List.of(own), List.of(), List.of(), List.of()));
      }
      replica.store().probe(bytes);
    } catch (RuntimeException | Error e) {
      abandon();
      throw e;
    }
  }

  /**
   * Gives cells new timestamps, between turns, if there still are any. Later rounds bring these
   * cells to the others. If this node signs heads, its restamped entries move to a new incarnation.
   *
   * @throws StoreException if the store fails
   */
  public void restamp(Restamping restamping) {
    if (restamping.count() == 0) {
      return;
    }
    abandon();
    if (gossip.heads().isConnected()) {
      replica.reissue(restamping, gossip.turns().newIncarnation());
    } else {
      replica.store().restamp(restamping);
    }
    refresh();
  }

  /**
   * How many entries without an id, or corrections, {@link #restamp} would copy a second time.
   *
   * @throws StoreException if the store fails
   * @since 1.2.0
   */
  public long secondCopies(Restamping restamping) {
    if (restamping.count() == 0 || !gossip.heads().isConnected()) {
      return 0;
    }
    OriginPages.Read<Entry> moved =
        (origin, after, upTo, max, bytes) ->
            replica
                .store()
                .entries(origin, Math.max(after, restamping.first() - 1), upTo, max, bytes);
    long count = 0;
    for (List<Entry> page : OriginPages.of(moved, restamping.state())) {
      count += page.stream().filter(CopyNote::losesEvent).count();
    }
    return count;
  }

  /**
   * Runs {@link Replica#truncate} between turns.
   *
   * @throws StoreException if the store fails
   */
  public void truncate(Origin origin, long version, long timestamp) {
    refresh();
    abandon();
    replica.truncate(origin, version, timestamp);
    refresh();
  }
}
