package io.parley.node.state;

import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.LogIndex;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.ReplicaState;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Owner;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Limits the streams of the node, and of each restricted user. Runs on the writer. */
@NullMarked
record StreamQuota(LogIndex index, StorageLimits limits) {

  /**
   * Whether a stream was removed: it has no bodies, its {@link Owner} record is a removal (which
   * has no user), and no entry has followed the removal. The index keeps such a stream, because
   * headers may still name it.
   */
  static boolean isRemoved(StreamSummary totals, @Nullable Owner owner) {
    return totals.entries() == 0
        && owner != null
        && owner.user() == null
        && totals.last() <= owner.time();
  }

  /** Whether the stream may have to be created. It costs no query. */
  boolean isEmpty(String stream) {
    if (stream.equals(Entry.DEFAULT_STREAM)) {
      return false;
    }
    StreamSummary totals = index.streams().get(stream);
    return totals == null || totals.entries() == 0;
  }

  /** Whether an append would create the stream, because it has never existed or was removed. */
  private boolean isNew(WriteBatch batch, String stream) {
    StreamSummary totals = index.streams().get(stream);
    return isEmpty(stream)
        && (totals == null
            || isRemoved(totals, batch.owners().of(Owner.ofStream(stream)).orElse(null)));
  }

  /**
   * Throws if an append would create a stream beyond the node's limit. Call it before an append to
   * a stream that {@link #isEmpty}.
   *
   * @param committed the state before this batch
   */
  void requireRoom(WriteBatch batch, ReplicaState committed, String stream) {
    int known =
        index.streams().size() - (index.streams().containsKey(Entry.DEFAULT_STREAM) ? 1 : 0);
    // The index does not show the streams that this batch has created. Each staged write creates at
    // most one, so the exact count below is needed only near the limit.
    long writes = batch.version(batch.current()) - committed.version(batch.current());
    if (limits.streams().admits(known + writes, 1) || !isNew(batch, stream)) {
      return;
    }
    Set<String> staged =
        batch.changes().entries().stream().map(Entry::stream).collect(Collectors.toSet());
    if (staged.contains(stream)) {
      return;
    }
    Map<String, Owner> owners = batch.owners().all();
    long removed =
        index.streams().entrySet().stream()
            .filter(one -> isRemoved(one.getValue(), owners.get(Owner.ofStream(one.getKey()))))
            .count();
    long created = staged.stream().filter(one -> isNew(batch, one)).count();
    limits.streams().require(known - removed + created, 1);
  }

  /** Whether a restricted user's append creates the stream, and must {@link #claim} it. */
  boolean needsOwner(WriteBatch batch, String stream) {
    return isNew(batch, stream)
        && batch.owners().of(Owner.ofStream(stream)).map(Owner::user).isEmpty();
  }

  /** Records the user as the owner of a new stream. Throws if the user owns too many already. */
  void claim(WriteBatch batch, String stream, String tenant) {
    Hash user = Owner.hashOf(tenant);
    long owned =
        batch.owners().all().values().stream()
            .filter(owner -> user.equals(owner.user()) && owner.subject().startsWith(Owner.STREAMS))
            .count();
    limits.userStreams().require(owned, 1);
    batch.owners().put(Owner.ofStream(stream), user, 0);
  }
}
