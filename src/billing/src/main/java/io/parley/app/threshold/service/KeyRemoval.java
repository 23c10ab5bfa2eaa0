package io.parley.app.threshold.service;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.node.error.ParleyException;
import io.parley.node.state.DefinitionConflicts;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ErasureCell;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.Erasures;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Cleans up thresholds and notices after the erasure of a key; see {@link Thresholds#erase}.
 *
 * <p>It deletes the key's thresholds. The erasure itself covers the notices from before it. But a
 * node that had not heard of the erasure may have written a <b>late</b> notice since, which this
 * class erases too.
 */
record KeyRemoval(
    Thresholds thresholds, Thresholds.Parts parts, ErasureCell erasure, ErasedKeys erased) {
  private static final System.Logger LOG = System.getLogger(KeyRemoval.class.getName());
  private static final int PAGE = 256;

  KeyRemoval(Thresholds thresholds, ErasureCell erasure) {
    this(thresholds, thresholds.parts, erasure, new ErasedKeys(List.of(erasure)));
  }

  /**
   * Removes what it finds, and returns whether the work is complete. Late notices are searched for
   * only once all nodes have the erasure, because no more can be written then.
   *
   * @param stable the writes that all nodes have
   */
  boolean run(VersionVector stable) {
    boolean allArrived = erasure.version() <= stable.get(erasure.origin());
    try {
      List<Threshold> covered = thresholds.stored().stream().filter(erased::covers).toList();
      List<Threshold> recorded = thresholds.recorded().stream().filter(erased::covers).toList();
      List<Entry> late = allArrived ? lateNotices() : List.of();
      if (!covered.isEmpty() || !recorded.isEmpty() || !late.isEmpty()) {
        parts.commit(batch -> remove(batch, covered, recorded, late), 1);
      }
      return allArrived;
    } catch (ParleyException e) {
      LOG.log(System.Logger.Level.DEBUG, "An erased key's notices will be checked again", e);
      return false;
    }
  }

  private boolean remove(
      WriteBatch batch, List<Threshold> covered, List<Threshold> recorded, List<Entry> late) {
    covered.forEach(one -> thresholds.delete(batch, one));
    // The key may also be in a change that has lost, or that was replaced.
    DefinitionConflicts conflicts = parts.views().definitions().conflicts();
    recorded.forEach(one -> conflicts.settle(batch, Threshold.KIND, one.storedName()));
    for (Entry notice : late) {
      // A stream that is locked against erasure keeps its notices.
      if (CellKinds.locks(batch, notice.stream()).lock(notice.stream()) == null) {
        Erasures.entry(batch, notice, erasure.reason(), erasure.by());
      }
    }
    return true;
  }

  private List<Entry> lateNotices() {
    List<Entry> late = new ArrayList<>();
    if (Stream.concat(
            parts.log().local().streams().keySet().stream(),
            parts.log().counts().streams().stream())
        .noneMatch(StatementStreams::holdsNotices)) {
      return late;
    }
    EntryFilter since =
        new EntryFilter(List.of(), null, erasure.absence().time(), Long.MAX_VALUE)
            .inStreams(List.of(new StreamPattern(StatementStreams.ofNotices("**"))));
    LogIndex log = parts.log().index();
    ReplicaState state = parts.writer().state();
    VersionVector start = log.cuts(state, since);
    for (Origin origin : state.version().above(start).keySet()) {
      long end = state.version(origin);
      for (long after = start.get(origin); after < end; ) {
        List<Entry> page = log.entries(since, origin, after, end, PAGE, Long.MAX_VALUE);
        page.stream().filter(this::isLate).forEach(late::add);
        after = page.isEmpty() ? end : page.get(page.size() - 1).version();
      }
    }
    return late;
  }

  /**
   * Whether an entry is a notice for the key, written by a node that did not know of the erasure.
   */
  private boolean isLate(Entry entry) {
    long time =
        erased.time(
            entry.stream().substring(StatementStreams.NOTICES.length()), entry.attributes().key());
    return time > 0
        && Notice.Id.of(entry)
            .filter(id -> Marks.knownErasure(parts.store(), id) < time)
            .isPresent();
  }
}
