package io.parley.replica.internal.identity;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;

/**
 * How long this node recognises ids, and what it must know of its peers to do so.
 *
 * <p>When a log is cut, the identities of the cut entries are replicated in separate records. A
 * node that jumps to a peer's cut gets those records much later. Until then the cut is not
 * <b>settled</b>, and the feed cannot rule out duplicates.
 *
 * <p>For example, n1 has cut the entry with the id {@code order-7}, and a retry of it is still in
 * n2's log. A new node n3 begins at n1's cut, and gets the retry. Only the record of the cut ids
 * shows that it is a duplicate. Nothing says which write holds that record, so n3 waits until it
 * has everything that its peers reported after the jump ({@link #settle}).
 *
 * <p>Only the writer changes it. Other threads may read it, and see at least what was set before
 * the state that they read.
 */
public final class IdentityPolicy {

  /** The key of a local record that exists while some cuts are not {@link #isSettled settled}. */
  public static final String UNSETTLED = "identities/unsettled";

  /** By peer, the versions that this node must have before {@link #settling} is settled. */
  private final Map<String, VersionVector> awaited = new TreeMap<>();

  private long retention;
  private VersionVector started = VersionVector.EMPTY;

  /** The cuts that are waiting for {@link #awaited}; empty if no wait is under way. */
  private VersionVector settling = VersionVector.EMPTY;

  /** By origin, the version up to which this node has the records of all cut entries. */
  private VersionVector settled = VersionVector.EMPTY;

  private SortedMap<String, VersionVector> silent = new TreeMap<>();

  /**
   * Call it before the first write. Without it, an id is recognised while the index has it, and the
   * node writes no records of identities.
   *
   * @param versions those that the store has now
   * @param cuts those that are settled; none if the store has the record {@link #UNSETTLED}
   */
  public void retain(Duration time, VersionVector versions, VersionVector cuts) {
    retention = TimeUnit.MICROSECONDS.convert(time);
    started = versions;
    settled = cuts;
    settling = VersionVector.EMPTY;
    awaited.clear();
    silent = new TreeMap<>();
  }

  /** Whether {@link #retain} was called. */
  public boolean isSet() {
    return retention > 0;
  }

  /** In microseconds. */
  public long retention() {
    return isSet() ? retention : Long.MAX_VALUE;
  }

  /** Whether the records of these cuts are here. After a jump, they arrive much later. */
  public boolean isSettled(VersionVector cuts) {
    return !isSet() || settled.covers(cuts);
  }

  /**
   * Notes a cut that this node makes itself. It writes the records in the same commit, so this cut
   * needs no wait of its own, and shares the state of the cut that it continues.
   *
   * @param fromVersion the version at which the log was cut before
   */
  public void cut(Origin origin, long fromVersion, long toVersion) {
    VersionVector next = VersionVector.EMPTY.with(origin, toVersion);
    // After a jump to 512, a cut of this node's own to 768 must not count as settled: the records
    // up to 512 may still be missing. It joins the wait for those, if one is under way.
    if (settled.get(origin) >= fromVersion) {
      settled = settled.merge(next);
    }
    if (settling.size() > 0 && settling.get(origin) >= fromVersion) {
      settling = settling.merge(next);
    }
  }

  /**
   * Settles the cuts once this node has what its peers had after them. Call it repeatedly while
   * they are not settled. The first call begins a wait for the cuts of that moment. A later jump
   * needs later reports, and so gets its own wait after this one.
   *
   * @param reports the versions of each reachable peer
   * @param hasAll whether this node has all of a peer's report
   */
  public void settle(
      VersionVector cuts,
      Map<String, VersionVector> reports,
      BiPredicate<String, VersionVector> hasAll) {
    if (settling.size() == 0) {
      settling = cuts;
    }
    // Wait for each peer's lowest report. Under load, this node might never reach the latest one.
    // And a peer that has lost writes reports less than before, so its first report may be out of
    // reach.
    reports.forEach((peer, report) -> awaited.merge(peer, report, VersionVector::minimum));
    // A peer that has become unreachable is not waited for.
    awaited.keySet().retainAll(reports.keySet());
    if (awaited.entrySet().stream().allMatch(one -> hasAll.test(one.getKey(), one.getValue()))) {
      settled = settled.merge(settling);
      settling = VersionVector.EMPTY;
      awaited.clear();
    }
  }

  /** The versions at the start. A peer that was not heard since is taken to have them. */
  public VersionVector started() {
    return started;
  }

  /** The registered peers that have been unreachable for long, with the versions that they have. */
  public SortedMap<String, VersionVector> silent() {
    return Collections.unmodifiableSortedMap(silent);
  }

  /** Replaces {@link #silent()}. */
  public void silent(SortedMap<String, VersionVector> peers) {
    silent = new TreeMap<>(peers);
  }
}
