package io.parley.replica;

import io.parley.crdt.Origin;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stages the removal of bodies, entries and cells in a batch. These removals are local: they get no
 * version and are not sent to peers. So each must follow from a replicated record, such as an
 * erasure or an expiry.
 */
public final class Pruner {

  /** The most bodies that erasures drop in one commit. */
  public static final int MAX_ERASED = 1024;

  private final WriteSet writeSet;

  Pruner(WriteSet writeSet) {
    this.writeSet = writeSet;
  }

  /** Whether the batch has removed as many bytes as one transaction should. */
  public boolean isFull() {
    return writeSet.replacedBytes() > Limits.MAX_REPLACED_BYTES;
  }

  /** Drops a committed entry's body, and returns whether it still had one. */
  public boolean dropBody(EntrySummary stored, Absence why) {
    return current(stored).hasBody() && replace(stored, stored.entry().without(why));
  }

  /** Replaces a committed entry by one with the same leaf, and returns false if it is cut. */
  public boolean replace(EntrySummary stored, Entry by) {
    if (by.sequence() < writeSet.state(by.origin()).pruning().firstSequence()) {
      return false;
    }
    writeSet.resize(by.origin(), current(stored).weight(), by.weight());
    writeSet.attach(new BodyChange(by));
    return true;
  }

  /** A committed entry as this batch has left it, so that no change of its weight counts twice. */
  private EntrySummary current(EntrySummary stored) {
    Map<String, BodyChange> changes = writeSet.attached(BodyChange.class);
    BodyChange change = changes.isEmpty() ? null : changes.get(BodyChange.key(stored.stamp()));
    return change == null ? stored : EntrySummary.of(change.entry());
  }

  /** Drops committed bodies that an erasure covers, and returns whether none are left. */
  public boolean erase(ErasureCell erasure) {
    return erase(erasure, MAX_ERASED);
  }

  /** The same, until the batch has changed {@code max} bodies. */
  public boolean erase(ErasureCell erasure, int max) {
    int room = max - writeSet.attached(BodyChange.class).size();
    if (room <= 0) {
      return false;
    }
    List<EntrySummary> found = writeSet.store().erasable(erasure, room);
    for (EntrySummary entry : found) {
      if (isFull()) {
        return false;
      }
      dropBody(entry, erasure.absence());
    }
    return found.size() < room;
  }

  /** Cuts a log's first committed entries, which must be whole blocks. */
  public void cut(List<EntrySummary> entries) {
    cut(entries, null);
  }

  /** As {@link #cut(List)}, where the archive has some of the entries before the new cut. */
  public void cut(List<EntrySummary> entries, @Nullable ArchivedRange archived) {
    cut(
        LogStart.after(
                writeSet.store().start(entries.get(0).stamp().origin()).orElse(null), entries)
            .with(archived),
        entries);
  }

  private void cut(LogStart start, List<EntrySummary> entries) {
    writeSet.resize(
        start.origin(), entries.stream().mapToLong(one -> current(one).weight()).sum(), 0);
    writeSet.mark(start.origin(), pruning -> pruning.cut(start));
    writeSet.attach(start);
  }

  /**
   * Cuts a log whose first entries are partly damaged. The caller supplies the cut, because it
   * cannot be computed from the intact entries alone. Damaged rows stay in the usage, because their
   * weights are unknown.
   *
   * <p>The cut may be a peer's, and lie beyond the end of the log here. The log then {@linkplain
   * #jump jumps} to it, but only if the cut can belong to the same history and this batch has added
   * nothing to the origin. Entries of this batch would be missing from {@code intact}, and would
   * belong to the tree that the jump replaces. If either condition fails, nothing is staged.
   *
   * @param intact the undamaged entries before the cut
   */
  public void cutDamaged(LogStart start, List<EntrySummary> intact) {
    OriginState state = writeSet.state(start.origin());
    if (start.size() <= state.log().size()) {
      cut(start, intact);
    } else if (continues(state, start)
        && state.version() == writeSet.base().version(start.origin())) {
      cut(start, intact);
      // The log's tree becomes that of the cut. The version stays, because the origin's named cells
      // from before the cut have yet to arrive (OriginState.isBeforeCut).
      writeSet.advance(
          writeSet
              .state(start.origin())
              .with(state.version(), state.timestamp(), start.frontier()));
    }
  }

  /** Drops a committed cell that is written again, so that its copy cannot lose against it. */
  void dropOriginal(NamedCell cell) {
    writeSet.drop(cell);
  }

  /**
   * <b>Jumps</b> to a peer's cut that is beyond the end of the log here. This deletes the stored
   * entries, and skips those that this node never had. {@link #blocksJump} must have allowed it.
   */
  void jump(LogStart start) {
    cut(start, remaining(start.origin()));
  }

  /** Whether a cut beyond the end of a log can belong to the same history. */
  static boolean continues(OriginState state, LogStart start) {
    return start.version() > Math.max(state.version(), state.pruning().cutVersion())
        && start.timestamp() > state.timestamp();
  }

  /**
   * Whether the log here cannot yet jump to a delta's cut, which is beyond its end. Its own entries
   * must expire first, so that the jump drops no body (I19) and is a small transaction.
   */
  public boolean blocksJump(Delta delta) {
    LogStart start = delta.start();
    OriginState state = writeSet.state(delta.origin());
    if (start == null || start.size() <= state.log().size() || !continues(state, start)) {
      return false;
    }
    long stored = state.log().size() - state.pruning().firstSequence();
    try {
      // While a whole block is left, the cleaner must cut it first. The remaining entries must all
      // be without bodies. Only committed ones are counted, so an entry that this batch has added
      // blocks the jump too.
      return stored >= LogStart.BLOCK
          || remaining(delta.origin()).stream().filter(one -> !current(one).hasBody()).count()
              != stored;
    } catch (DamagedException e) {
      return true;
    }
  }

  /** Up to one block of the committed entries after the log's cut. */
  private List<EntrySummary> remaining(Origin origin) {
    long after = writeSet.state(origin).pruning().cutVersion();
    long upTo = writeSet.base().version(origin);
    return after >= upTo
        ? List.of()
        : writeSet.store().summaries(origin, null, after, upTo, LogStart.BLOCK);
  }

  /** Drops a committed tombstone, which must be stable. */
  public void purge(NamedCell tombstone) {
    writeSet.drop(tombstone);
    writeSet.mark(
        tombstone.origin(), pruning -> pruning.purged(tombstone.version(), tombstone.timestamp()));
  }

  /** Drops a committed cell whose tombstone this node has missed. */
  public void dropDeleted(NamedCell cell) {
    writeSet.drop(cell);
    writeSet.mark(cell.origin(), Pruning::removed);
  }

  /** Clears an origin's {@link Pruning#unreconciled}. */
  public void reconciled(Origin origin) {
    writeSet.mark(origin, pruning -> pruning.withUnreconciled(0));
  }

  /**
   * Notes that an erasure, expiry or archiving explains each absent body of an origin up to a
   * committed version. This advances or clears {@link Pruning#unverified}.
   */
  public void verified(Origin origin, long version) {
    // The mark is cleared only if no unchecked entry follows, either in the store or in this batch.
    boolean all =
        version >= writeSet.base().version(origin)
            && writeSet
                .cells()
                .noneMatch(
                    cell ->
                        cell instanceof Entry entry
                            && !entry.hasBody()
                            && entry.origin().equals(origin));
    writeSet.mark(origin, pruning -> pruning.withUnverified(all ? 0 : version + 1));
  }
}
