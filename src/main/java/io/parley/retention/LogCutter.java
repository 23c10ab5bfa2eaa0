package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.gossip.CutDamage;
import io.parley.gossip.RetentionPeers;
import io.parley.replica.EntryRef;
import io.parley.replica.EntrySummary;
import io.parley.replica.ExpiryCell;
import io.parley.replica.Limits;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Stamp;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Cuts the prefix of each log in which all entries have expired. */
final class LogCutter {

  private final long identityMicros;

  /** By origin, the entry at which the last cut stopped. While it stays, no query is needed. */
  private final SortedMap<Origin, EntrySummary> blockers = new TreeMap<>();

  LogCutter(long identityMicros) {
    this.identityMicros = identityMicros;
  }

  /**
   * Cuts one log, and returns whether the next step can cut more.
   *
   * @param ahead a peer's cut beyond the end of this log
   */
  boolean cut(Step step, Origin origin, RetentionPeers.@Nullable Cut ahead) {
    OriginState log = step.state().of(origin);
    long first = log.pruning().firstSequence();
    CutDamage damage = step.peers().takeCutDamage(origin).orElse(null);
    if (damage != null && step.batch().result().of(origin).pruning().firstSequence() == first) {
      new DamagedPrefix(step, damage).cut(ahead);
      return true;
    }
    EntrySummary blocker = blockers.get(origin);
    if (ahead == null
        && blocker != null
        && blocker.header().sequence() >= first
        && stays(step, blocker)) {
      return false;
    }
    blockers.remove(origin);
    if (log.log().size() - first < (ahead == null ? LogStart.BLOCK : 1)
        || step.batch().result().of(origin).pruning().firstSequence() != first) {
      return false;
    }
    List<EntrySummary> entries = new ArrayList<>();
    long bytes = step.batch().replacedBytes();
    boolean more = true;
    while (more && entries.size() < Step.ROWS) {
      long after =
          entries.isEmpty()
              ? log.pruning().cutVersion()
              : entries.get(entries.size() - 1).version();
      List<EntrySummary> block =
          step.store().summaries(origin, null, after, log.version(), LogStart.BLOCK);
      if (ahead != null) {
        if (!expire(step, block, ahead)) {
          return false;
        }
      } else {
        block.stream()
            .filter(one -> stays(step, one))
            .findFirst()
            .ifPresent(one -> blockers.put(origin, one));
      }
      // Large bodies are dropped first, in smaller transactions.
      bytes += block.stream().mapToLong(EntrySummary::weight).sum();
      more = block.size() == LogStart.BLOCK && !blockers.containsKey(origin);
      if (bytes > Limits.MAX_REPLACED_BYTES) {
        break;
      }
      if (more) {
        entries.addAll(block);
      }
    }
    if (entries.isEmpty()) {
      return false;
    }
    step.batch().pruner().cut(entries);
    return more;
  }

  /**
   * The peer's records arrive only after the jump, and no body goes without one (I19). Returns
   * false if the cut is of another history.
   */
  static boolean expire(Step step, List<EntrySummary> entries, RetentionPeers.Cut ahead) {
    if (!entries.stream().allMatch(one -> ahead.start().mayInclude(one.header().stream()))) {
      step.peers().refuse(ahead);
      return false;
    }
    SortedMap<String, Stamp> last = new TreeMap<>();
    entries.stream()
        .filter(one -> !hasExpired(step, one))
        .forEach(one -> last.put(one.header().stream(), one.stamp()));
    last.forEach(
        (stream, entry) -> {
          // It must also replace a record from another side of a fork.
          EntryRef upTo =
              new EntryRef(
                  entry.origin(),
                  Math.max(entry.version(), step.removals().expiredUpTo(entry.origin(), stream)));
          step.batch()
              .writeImplied(
                  stamp -> new ExpiryCell(stamp, stream, upTo, ahead.peer(), entry.timestamp()));
        });
    return true;
  }

  static boolean hasExpired(Step step, EntrySummary entry) {
    ExpiryCell expiry =
        step.removals().expiries(entry.stamp().origin()).get(entry.header().stream());
    return expiry != null && expiry.covers(entry.stamp());
  }

  private boolean stays(Step step, EntrySummary entry) {
    if (!hasExpired(step, entry)) {
      return true;
    }
    RetentionCell policy = step.removals().policies().get(entry.header().stream());
    return entry.header().identity() != null
        && step.now() - entry.stamp().timestamp() < identityMicros
        && (policy == null || policy.hardLimit().equals(RetentionLimits.NONE));
  }

  /** What keeps a block or more of expired headers; the oldest of each kind and name. */
  Collection<Hold> holds(Step step) {
    Map<Hold, Hold> holds = new LinkedHashMap<>();
    blockers.forEach(
        (origin, entry) -> {
          Hold.Kind kind = hasExpired(step, entry) ? Hold.Kind.IDENTITY : Hold.Kind.STREAM;
          String name = entry.header().stream();
          for (ExpiryCell expiry : step.removals().expiries(origin).values()) {
            if (expiry.upTo().version() - entry.version() >= LogStart.BLOCK) {
              holds.merge(
                  new Hold(expiry.name(), kind, name, 0),
                  new Hold(expiry.name(), kind, name, entry.stamp().timestamp()),
                  BinaryOperator.minBy(Comparator.comparingLong(Hold::since)));
            }
          }
        });
    return holds.values();
  }
}
