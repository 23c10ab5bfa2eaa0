package io.parley.app.statement.service;

import io.parley.app.view.Correction;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.retention.internal.Originals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Closes the gap between a correction's commit and the next review of a view.
 *
 * <p>Retention asks the last review, which runs in the background, whether a statement needs an
 * entry. A later correction makes a billed entry needed again, for its credit. Waiting for a review
 * of the whole log would stop retention on a busy node, so this class remembers the subject of each
 * correction until every view has reviewed it, and holds only the entries with that subject.
 *
 * <p>Of the corrections up to the <b>floor</b> it knows nothing: they came before the node's start,
 * or were forgotten to bound the memory. A review that has not reached the floor releases no entry.
 * Thread-safe.
 */
final class UnreviewedCorrections {
  private static final int MAX_SUBJECTS = 10_000;

  private final Map<Hash, VersionVector> bySubject = new HashMap<>();
  private VersionVector floor = VersionVector.EMPTY;

  /** Call it at the start, and whenever versions may name other entries than before. */
  synchronized void restart(Supplier<VersionVector> log) {
    floor = log.get();
    bySubject.clear();
  }

  /** Takes note of the corrections in a commit, whose events must be kept until the next review. */
  void committed(Changes changes) {
    for (Entry entry : changes.entries()) {
      Correction.in(entry).ifPresent(correction -> add(correction.subject(), entry));
    }
  }

  private synchronized void add(Hash subject, Entry correction) {
    bySubject.merge(
        subject,
        VersionVector.EMPTY.with(correction.origin(), correction.version()),
        VersionVector::merge);
    if (bySubject.size() > MAX_SUBJECTS) {
      forget(versions -> true);
    }
  }

  /** Forgets the corrections that these reviews have all read. */
  synchronized void reviewed(List<VersionVector> reviews, Supplier<VersionVector> log) {
    forget(versions -> reviews.stream().allMatch(read -> read.covers(versions)));
    // A resolved fork can shorten a log, and no review would reach the floor then.
    floor = floor.minimum(log.get());
  }

  private void forget(Predicate<VersionVector> chosen) {
    floor = bySubject.values().stream().filter(chosen).reduce(floor, VersionVector::merge);
    bySubject.values().removeIf(chosen);
  }

  /**
   * Whether an entry's event may have a correction that a review has not read.
   *
   * @param staged the streams that get corrections in the commit that is under way
   */
  synchronized boolean mayConcern(Entry entry, VersionVector read, Set<String> staged) {
    return !read.covers(floor)
        || staged.contains(entry.stream())
        || (!bySubject.isEmpty()
            && !read.covers(bySubject.getOrDefault(subjectOf(entry), VersionVector.EMPTY)));
  }

  private static Hash subjectOf(Entry entry) {
    return Correction.in(entry).map(Correction::subject).orElseGet(() -> Originals.subject(entry));
  }
}
