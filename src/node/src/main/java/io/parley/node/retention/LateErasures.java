package io.parley.node.retention;

import io.parley.crdt.VersionVector;
import io.parley.entry.ErasureReach;
import io.parley.node.erasure.ErasedErrors;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Store;
import java.util.List;
import java.util.concurrent.CompletionException;

/**
 * The background phase of an erasure. It erases the {@linkplain EqualCopies equal copies} and the
 * {@linkplain LateVersions versions} that the erasure's own commit could not know of, because they
 * were at another node, in the archive, or only in a sink's table. Thread-safe.
 *
 * <p>Suppose that a retry has stored a sale at both n1 and n2, and n1 erases its entry while n2 is
 * cut off. Each node calls {@link #erase} again and again, until it returns true:
 *
 * <ol>
 *   <li>From the start, it erases the equal copies that it has, so n2's entry goes as soon as it
 *       meets the erasure. It recognises them by the erasure's {@link EqualCopies.Trace}.
 *   <li>Once the erasure is stable, it also erases the versions, and the equal copies that are left
 *       only as rows in tables. These searches wait, because no result is final before that.
 *   <li>When all of that has succeeded, it removes the trace, which holds a hash of the content.
 * </ol>
 */
record LateErasures(
    Writes writer,
    Store store,
    WholeLog whole,
    EqualCopies copies,
    ExpiredRows rows,
    ErasureTargets targets,
    ErasedErrors errors) {
  private static final System.Logger LOG = System.getLogger(RetentionService.class.getName());
  private static final int IN_A_COMMIT = 1000;

  /** See {@link RetentionService#eraseLateCopies}. */
  boolean erase(ErasureCell erasure, VersionVector stable) {
    EntryRef entry = erasure.entry();
    EqualCopies.Trace trace = entry == null ? null : copies.stored(entry).orElse(null);
    // An erasure with a scope concerns only what a site's entries have left outside the log, such
    // as rows in a table. It erases no entry here, so there are no copies or versions to find.
    if (erasure.scope() != null) {
      return true;
    }
    // Once the erasure is stable, no copy or version that was concurrent with it can still arrive.
    boolean allArrived = erasure.version() <= stable.get(erasure.origin());
    if (allArrived && !eraseLateVersions(erasure)) {
      return false;
    }
    // Without a trace, there are no equal copies to search for. A key's erasure leaves none, as it
    // covers late entries by their key. Nor does that of an entry without an identity or a body.
    // Or else some node has finished the search, and removed the trace.
    if (entry == null || trace == null) {
      return allArrived;
    }
    return eraseEqualCopies(erasure, entry, trace, allArrived);
  }

  /** Erases the equal copies that are known by now, and returns whether no more can be found. */
  private boolean eraseEqualCopies(
      ErasureCell erasure, EntryRef entry, EqualCopies.Trace trace, boolean allArrived) {
    long time = erasure.absence().time();
    ErasureReach reach = ErasureReach.stored(store, entry);
    List<Found> late =
        copies.of(trace, time).stream().map(copy -> targets.traced(copy).reaching(reach)).toList();
    // Search the sinks' tables after the log, so that a copy which expires in between is found in
    // one of them. If all copies have arrived and all tables have responded, this is the last
    // search, and its commit removes the trace.
    boolean isLastSearch =
        allArrived && rows.erase(List.of(trace.query(time)), erasure.reason(), erasure.by(), time);
    if (late.isEmpty() && !isLastSearch) {
      return false;
    }
    Write<Boolean> write =
        RetentionService.writing(
            batch -> {
              late.forEach(
                  copy -> EqualCopies.eraseLate(batch, copy.header(), copy.notes(), erasure));
              errors.removeErased(batch);
              if (isLastSearch) {
                EqualCopies.removeTrace(batch, entry);
              }
              return isLastSearch;
            });
    return submit(write);
  }

  /** Erases the versions that the first commit has missed, and returns whether none is left. */
  private boolean eraseLateVersions(ErasureCell erasure) {
    LateVersions.Result found = new LateVersions(writer, store, whole, copies, targets).of(erasure);
    List<Found> all = found.versions();
    for (int from = 0; from < all.size(); from += IN_A_COMMIT) {
      List<Found> late = all.subList(from, Math.min(all.size(), from + IN_A_COMMIT));
      Write<Boolean> write =
          RetentionService.writing(
              batch -> {
                late.forEach(
                    one -> EqualCopies.eraseLate(batch, one.header(), one.notes(), erasure));
                errors.removeErased(batch);
                return true;
              });
      if (!submit(write)) {
        return false;
      }
    }
    // Only now, with all versions erased, may other nodes be told to skip the long search.
    return !found.wasLong()
        || submit(RetentionService.writing(batch -> LateVersions.searched(batch, erasure)));
  }

  /** Waits for the commit. Returns the write's result, or false if it has failed. */
  private boolean submit(Write<Boolean> write) {
    try {
      return writer.submit(write.operation(), write.bytes()).join();
    } catch (CompletionException e) {
      LOG.log(System.Logger.Level.DEBUG, "An entry's copies will be erased later", e);
      return false;
    }
  }
}
