package io.parley.retention;

import static io.parley.retention.Cleaner.attempt;

import io.parley.crdt.Origin;
import io.parley.gossip.Gossip;
import io.parley.gossip.RetentionPeers;
import io.parley.replica.LogIndex;
import io.parley.replica.Removals;
import io.parley.replica.RetentionCell;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the logs and streams on which one step of the {@link Cleaner} applies retention.
 *
 * <p>Entries go in two steps. Say that {@code orders} keeps 1,000 entries and has 1,300. In the
 * first step, {@link #plan} writes an expiry for the oldest 300, which replicates. In a later one,
 * {@link #drop} deletes their bodies at each node, and cuts the logs where it can. Until then the
 * stream is <b>busy</b>. It is not planned, because its totals still count those 300 entries.
 *
 * <p>A <b>run</b> is a series of steps that follow each other at once, because each had more to do.
 */
final class LogRetention {

  /** The streams that one step reads in order to plan their expiries. */
  private static final int STREAMS = 256;

  /** Once this many entries have expired in a step, it reads no further stream. */
  private static final int EXPIRED_ROWS = 4 * Step.ROWS;

  private final Gossip gossip;
  private final LogIndex index;

  /**
   * The streams that the present run has planned in this {@link #second}. Without this limit, each
   * step under load would write an expiry for just a few entries.
   */
  private final Set<String> planned = new HashSet<>();

  private long second;

  /** The stream with which the next step continues; empty to begin anew. */
  private String resumeAt = "";

  LogRetention(Gossip gossip, LogIndex index) {
    this.gossip = gossip;
    this.index = index;
  }

  /** Lets a long run plan each stream again once a second. */
  void beginStep(long now) {
    if (second != TimeUnit.MICROSECONDS.toSeconds(now)) {
      second = TimeUnit.MICROSECONDS.toSeconds(now);
      planned.clear();
    }
  }

  /** Lets the next run plan every stream, even if it begins in the same second. */
  void endRun() {
    planned.clear();
  }

  /**
   * Drops what has expired or is archived, and returns whether to go on at once.
   *
   * @param busy gets the streams that had bodies to drop
   */
  boolean drop(
      Step step, LogCutter cutter, BodyExpiry bodies, ArchiveProgress progress, Set<String> busy) {
    Map<Origin, RetentionPeers.Cut> ahead = step.peers().cuts();
    Set<Origin> origins = new TreeSet<>(step.removals().expiring());
    origins.addAll(step.removals().archiving());
    origins.addAll(ahead.keySet());
    boolean more = false;
    origins.removeIf(origin -> mayBeOfAnotherSide(step, origin, ahead.get(origin)));
    for (Origin origin : origins) {
      // Cut first, and drop bodies only once cutting has paused: a row that the cut deletes need
      // not be updated.
      boolean cutting = attempt(step, () -> cutter.cut(step, origin, ahead.get(origin)));
      more |= cutting;
      for (Cutoff cutoff : Cutoff.all(step.removals(), progress, origin)) {
        if (bodies.isPending(step, cutoff)) {
          busy.add(cutoff.stream());
          // A busy stream is not planned in this step. So even after its last body, another step
          // is needed, unless the stream was already planned in this second.
          more |=
              !cutting
                  && attempt(
                      step, () -> bodies.apply(step, cutoff) || !planned.contains(cutoff.stream()));
        }
      }
    }
    return more;
  }

  /**
   * Plans the expiries of the streams in the order of their names, and returns whether to go on at
   * once. After too many streams or entries, it leaves the rest to the next step.
   */
  boolean plan(Step step, ExpiryPlanner planner, Set<String> busy) {
    Holds needs = new Holds(step);
    StoredPolicies stored = new StoredPolicies(step);
    String first = resumeAt;
    resumeAt = "";
    int[] expiredRows = {0};
    int streams = 0;
    for (RetentionCell policy : policies(step)) {
      String stream = policy.name();
      if (stream.compareTo(first) < 0 || busy.contains(stream) || planned.contains(stream)) {
        continue;
      }
      // A stream that is not due costs no query, so it does not count against the limits.
      if (planner.isDue(policy, step.now())
          && (++streams > STREAMS || expiredRows[0] >= EXPIRED_ROWS)) {
        resumeAt = stream;
        return true;
      }
      planned.add(stream);
      attempt(
          step,
          () -> {
            int expired = planner.plan(step, needs, stored, policy);
            expiredRows[0] += expired;
            if (expired == Step.ROWS) {
              // The plan stopped at the size of a step, so the stream need not wait for a second.
              planned.remove(stream);
            }
            return expired > 0;
          });
    }
    return expiredRows[0] > 0;
  }

  /**
   * The limits of each stream. If a stream's entries were all cut before this node joined, only its
   * expiries and archivings tell its name.
   */
  List<RetentionCell> policies(Step step) {
    Removals removals = step.removals();
    Stream<Supplier<Stream<String>>> known =
        Stream.of(
            () -> index.streams().keySet().stream(),
            () ->
                removals.archiving().stream()
                    .flatMap(log -> removals.archived(log).keySet().stream()),
            () ->
                removals.expiring().stream()
                    .flatMap(log -> removals.expiries(log).keySet().stream()));
    return removals.resolver().cells(known.flatMap(Supplier::get));
  }

  /**
   * Whether a log must be left alone, because its expiries may be meant for the other side of a
   * fork, which has other entries under the same versions.
   *
   * <p>Say that n1 was restored from a backup, and has written a new entry as version 2. Then n2's
   * expiry of n1's log up to version 6 arrives, which means the entries that the backup lacked.
   * Applying it would drop the new entry. The fork may not be known yet. So the log also waits
   * while an expiry reaches beyond its version and a peer has more of it. Fetching those versions
   * will show whether there is a fork.
   *
   * @param ahead a peer's cut to which the log must jump, or null. That peer's versions cannot be
   *     fetched until the entries here are gone, so waiting for them would never end. Only a known
   *     fork with that peer then stops the work
   */
  private boolean mayBeOfAnotherSide(Step step, Origin origin, RetentionPeers.@Nullable Cut ahead) {
    boolean forked =
        gossip.forks().entrySet().stream()
            .filter(with -> ahead == null || ahead.peer().equals(with.getKey()))
            .flatMap(with -> with.getValue().stream())
            .anyMatch(fork -> fork.origin().equals(origin));
    long version = step.state().version(origin);
    return forked
        || (ahead == null
            && step.removals().expiries(origin).values().stream()
                .anyMatch(expiry -> expiry.upTo().version() > version)
            && gossip.peers().stream().anyMatch(peer -> peer.known().get(origin) > version));
  }
}
