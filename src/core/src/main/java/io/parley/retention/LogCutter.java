package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.gossip.CutDamage;
import io.parley.gossip.RetentionPeers;
import io.parley.replica.Absence;
import io.parley.replica.ArchiveCell;
import io.parley.replica.ArchiveStartCell;
import io.parley.replica.ArchivedRange;
import io.parley.replica.EntryRef;
import io.parley.replica.EntrySummary;
import io.parley.replica.ExpiryCell;
import io.parley.replica.Limits;
import io.parley.replica.LogMark;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.Pruner;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Stamp;
import io.parley.replica.internal.identity.IdentityRecords;
import io.parley.replica.internal.retention.PolicyRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * <b>Cuts</b> each origin's log: deletes its oldest blocks of entries, headers included, once all
 * entries in them have expired or are archived.
 *
 * <p>A cut stops at the first entry that must stay, which is called the <b>blocker</b>. That is an
 * entry which its stream still keeps, or a recent one with an identity. A cut also waits until the
 * archive has the block's headers, if the archive continues this log.
 *
 * <p>For example, n1's log has 1,000 expired entries, except that entry 600 is in a stream without
 * limits. Blocks have 256 entries, so {@link #cutReleased} cuts the log at 512.
 *
 * <p>There are two special cases. If n3 returns from an outage with 300 of those entries, no peer
 * can send it entries 300 to 511. It must then <b>jump</b> to the peers' cut, and {@link
 * #cutBeforeJump} gives up its own entries regardless of blockers. And a block with damaged rows is
 * left to {@link DamagedPrefix}.
 */
final class LogCutter {

  /** The age up to which a header with an identity stays; see {@link #stays}. */
  private final long identityMicros;

  /** By origin, the entry at which the last cut stopped. While it stays, no query is needed. */
  private final SortedMap<Origin, EntrySummary> blockers = new TreeMap<>();

  private final Set<Origin> awaitingArchive = new HashSet<>();
  private final ArchiveProgress progress;
  private final @Nullable IdentityUpkeep identities;

  LogCutter(ArchiveProgress progress, long identityMicros, @Nullable IdentityUpkeep identities) {
    this.identities = identities;
    this.progress = progress;
    this.identityMicros = identityMicros;
  }

  /**
   * Cuts one log, and returns whether the next step can cut more.
   *
   * @param ahead a peer's cut beyond the end of this log, to which it must jump; or null
   */
  boolean cut(Step step, Origin origin, RetentionPeers.@Nullable Cut ahead) {
    OriginState log = step.state().of(origin);
    long first = log.pruning().firstSequence();
    CutDamage damage = step.peers().takeCutDamage(origin).orElse(null);
    if (damage != null && !isCutInBatch(step, log)) {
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
    awaitingArchive.remove(origin);
    // Only whole blocks are cut. But before a jump to a peer's cut, even one entry must be expired.
    if (log.log().size() - first < (ahead == null ? LogStart.BLOCK : 1)
        || isCutInBatch(step, log)) {
      return false;
    }
    LogStart start = step.store().start(origin).orElse(null);
    return ahead == null ? cutReleased(step, log, start) : cutBeforeJump(step, log, ahead);
  }

  /** Whether the batch has moved the log's cut. The committed rows are then too old to cut from. */
  private static boolean isCutInBatch(Step step, OriginState log) {
    return step.batch().result().of(log.origin()).pruning().firstSequence()
        != log.pruning().firstSequence();
  }

  /** Cuts whole blocks after {@code start}, until one must stay or the transaction is full. */
  private boolean cutReleased(Step step, OriginState log, @Nullable LogStart start) {
    Origin origin = log.origin();
    List<EntrySummary> entries = new ArrayList<>();
    long bytes = step.batch().replacedBytes();
    boolean more = true;
    ArchivedRange archived = archivedBefore(step, start);
    IdentityRecords<EntrySummary> idLists = identities == null ? null : identities.records(step);
    while (entries.size() < Step.ROWS) {
      List<EntrySummary> block = nextBlock(step, log, entries);
      setBlocker(origin, block, one -> stays(step, one));
      bytes += block.stream().mapToLong(EntrySummary::weight).sum();
      more = block.size() == LogStart.BLOCK && !blockers.containsKey(origin);
      // If even the first block is too large, BodyExpiry first drops its bodies in smaller steps.
      if (!more || bytes > Limits.MAX_REPLACED_BYTES) {
        break;
      }
      LogMark before =
          entries.isEmpty()
              ? LogMark.of(start)
              : LogMark.after(entries.get(entries.size() - 1).entry());
      ArchivedRange withBlock = extended(step, archived, before, block);
      // The archive may have no gaps in a log. So from the first archived entry on, a block is cut
      // only after the archive has its headers, even if all its entries have expired.
      if (withBlock != null && before.size() >= progress.headers(origin).size()) {
        awaitingArchive.add(origin);
        break;
      }
      // The list lets nodes recognise retries of the block's entries once their headers are gone.
      if (idLists != null) {
        idLists.remember(block, step.stable(), step.now());
      }
      archived = withBlock;
      entries.addAll(block);
    }
    return stageCut(step, origin, entries, archived) && more;
  }

  /**
   * Clears the way for a jump. {@link Pruner#blocksJump} allows one once less than a block is left
   * here, and none of it has a body. Replication waits for that, so no entry is a blocker.
   */
  private boolean cutBeforeJump(Step step, OriginState log, RetentionPeers.Cut ahead) {
    List<EntrySummary> entries = new ArrayList<>();
    long bytes = step.batch().replacedBytes();
    boolean more = true;
    IdentityRecords<EntrySummary> idLists = identities == null ? null : identities.records(step);
    while (entries.size() < Step.ROWS) {
      List<EntrySummary> block = nextBlock(step, log, entries);
      if (!expire(step, block, ahead)) {
        return false;
      }
      bytes += block.stream().mapToLong(EntrySummary::weight).sum();
      more = block.size() == LogStart.BLOCK;
      if (!more || bytes > Limits.MAX_REPLACED_BYTES) {
        if (entries.isEmpty()) {
          // No block can be cut, so the bodies must go. BodyExpiry drops the expired ones.
          return dropArchived(step, block, ahead.start());
        }
        break;
      }
      if (idLists != null) {
        // The block is cut even if its identities cannot be listed.
        idLists.remember(block, step.stable(), step.now());
      }
      entries.addAll(block);
    }
    return stageCut(step, log.origin(), entries, ahead.start().archived()) && more;
  }

  /** Reads the block after the entries taken so far. It is shorter at the end of the log. */
  private static List<EntrySummary> nextBlock(
      Step step, OriginState log, List<EntrySummary> taken) {
    long after =
        taken.isEmpty() ? log.pruning().cutVersion() : taken.get(taken.size() - 1).version();
    return step.store().summaries(log.origin(), null, after, log.version(), LogStart.BLOCK);
  }

  /** Makes the block's first matching entry, if there is one, the log's blocker. */
  private void setBlocker(Origin origin, List<EntrySummary> block, Predicate<EntrySummary> test) {
    block.stream().filter(test).findFirst().ifPresent(one -> blockers.put(origin, one));
  }

  /** Cuts these entries, and returns whether there were any. */
  private boolean stageCut(
      Step step, Origin origin, List<EntrySummary> entries, @Nullable ArchivedRange archived) {
    if (entries.isEmpty()) {
      return false;
    }
    step.batch().pruner().cut(entries, archived);
    if (identities != null) {
      identities.cut(step, origin, entries.get(entries.size() - 1).version());
    }
    return true;
  }

  /** The logs whose cut waits for the archive to have more headers. */
  Set<Origin> blocked() {
    return Set.copyOf(awaitingArchive);
  }

  /**
   * The archived part of the present cut; null if it has none, or all of it has since expired from
   * the archive.
   */
  private static @Nullable ArchivedRange archivedBefore(Step step, @Nullable LogStart start) {
    if (start == null || start.archived() == null) {
      return null;
    }
    boolean expired =
        step.store()
            .only(ArchiveStartCell.KIND, start.origin().toString())
            .filter(cell -> cell.start().size() >= start.size())
            .isPresent();
    return expired ? null : start.archived();
  }

  /**
   * Adds the streams of a block's archived entries to a range, which begins at {@code before} if it
   * is new. The block is about to be cut, so each entry that has not expired is archived.
   */
  private static @Nullable ArchivedRange extended(
      Step step, @Nullable ArchivedRange range, LogMark before, List<EntrySummary> block) {
    ArchivedRange next = range;
    for (String stream :
        block.stream()
            .filter(one -> !hasExpired(step, one))
            .map(one -> one.header().stream())
            .distinct()
            .toList()) {
      // A node that takes this cut over reads the archive only once it has the write that the
      // range names, and so the records before it. That write is the log's latest ArchiveCell.
      ArchiveCell latest =
          Collections.max(
              step.removals().archived(block.get(0).stamp().origin()).values(),
              Comparator.comparingLong(ArchiveCell::timestamp));
      EntryRef record = new EntryRef(latest.origin(), latest.version());
      next =
          next == null
              ? new ArchivedRange(before, List.of(stream), record)
              : next.with(stream, record);
    }
    return next;
  }

  /**
   * Drops bodies that a peer has verified and cut, so that replication never waits for the archive.
   * Returns whether there were any.
   */
  private static boolean dropArchived(Step step, List<EntrySummary> entries, LogStart theirs) {
    Pruner pruner = step.batch().pruner();
    boolean any = false;
    for (EntrySummary entry : entries) {
      any |=
          theirs.mayHaveArchived(entry.header())
              && !pruner.isFull()
              && pruner.dropBody(entry, Absence.ARCHIVED);
    }
    return any;
  }

  /**
   * Writes expiries for the entries that a peer has cut. No body may be dropped without a record,
   * and the peer's own records arrive only after this node has moved to the peer's cut. It reports
   * a fork and returns false if an entry here is of a stream that the peer's cut does not list,
   * because the peer has then cut another history of the log.
   */
  static boolean expire(Step step, List<EntrySummary> entries, RetentionPeers.Cut ahead) {
    if (!entries.stream().allMatch(one -> ahead.start().mayInclude(one.header().stream()))) {
      step.peers().refuse(ahead);
      return false;
    }
    SortedMap<String, Stamp> last = new TreeMap<>();
    entries.stream()
        .filter(one -> !hasExpired(step, one) && !ahead.start().mayHaveArchived(one.header()))
        .forEach(one -> last.put(one.header().stream(), one.stamp()));
    last.forEach(
        (stream, entry) -> {
          // The new expiry must reach at least as far as the present one in order to replace it.
          // That one can reach further without covering this entry, if it is from another side of a
          // fork.
          EntryRef upTo =
              new EntryRef(
                  entry.origin(),
                  Math.max(entry.version(), step.removals().expiredUpTo(entry.origin(), stream)));
          step.batch()
              .write(stamp -> new ExpiryCell(stamp, stream, upTo, ahead.peer(), entry.timestamp()));
        });
    return true;
  }

  static boolean hasExpired(Step step, EntrySummary entry) {
    ExpiryCell expiry =
        step.removals().expiries(entry.stamp().origin()).get(entry.header().stream());
    return expiry != null && expiry.covers(entry.stamp());
  }

  /** Whether an entry has expired, or this node has verified that the archive has its body. */
  private boolean isReleased(Step step, EntrySummary entry) {
    return hasExpired(step, entry)
        || Optional.ofNullable(
                step.removals().archived(entry.stamp().origin()).get(entry.header().stream()))
            .flatMap(cell -> Cutoff.of(cell, progress))
            .filter(cutoff -> cutoff.covers().test(entry.stamp()))
            .isPresent();
  }

  /**
   * Whether an entry blocks the cut. One that is not {@linkplain #isReleased released} always does.
   *
   * <p>A released entry with an identity also keeps its header until it is {@link #identityMicros}
   * old, so that a prompt retry finds it in the log. That wait is a hold ({@link
   * Hold.Kind#IDENTITY}), and a hard limit overrides every hold. So it is skipped in a stream with
   * a hard limit. In both cases the identity outlives the cut, in the list that {@link
   * IdentityRecords#remember} writes.
   */
  private boolean stays(Step step, EntrySummary entry) {
    if (!isReleased(step, entry)) {
      return true;
    }
    PolicyRule<RetentionLimits> policy = step.removals().resolver().rule(entry.header().stream());
    return entry.header().identity() != null
        && step.now() - entry.stamp().timestamp() < identityMicros
        && (policy == null || policy.hardLimit().equals(RetentionLimits.NONE));
  }

  /**
   * Reports each stream whose expired or archived entries reach a block or more beyond a blocker,
   * and so keep their headers. Of holds that differ only in time, the oldest is reported; the map's
   * keys have the time 0 for that.
   */
  Collection<Hold> holds(Step step) {
    Map<Hold, Hold> holds = new LinkedHashMap<>();
    blockers.forEach(
        (origin, entry) -> {
          Hold.Kind kind = isReleased(step, entry) ? Hold.Kind.IDENTITY : Hold.Kind.STREAM;
          String name = entry.header().stream();
          for (Cutoff cutoff : Cutoff.all(step.removals(), progress, origin)) {
            if (cutoff.upTo().version() - entry.version() >= LogStart.BLOCK) {
              holds.merge(
                  new Hold(cutoff.stream(), kind, name, 0),
                  new Hold(cutoff.stream(), kind, name, entry.stamp().timestamp()),
                  BinaryOperator.minBy(Comparator.comparingLong(Hold::since)));
            }
          }
        });
    return holds.values();
  }
}
