package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.merkle.SetHash;
import io.parley.replica.internal.field.Checks;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All that a replica keeps in memory of one origin; a few KiB, whatever the origin wrote.
 *
 * @param version the highest version that is here; 0: none yet
 * @param timestamp the timestamp of the last cell that was applied; 0: none yet
 * @param log the frontier of the tree over its entries; its size is the log's size
 * @param cells the hash over its named cells that nothing has replaced, without tombstones
 * @param usage what its cells take up
 */
public record OriginState(
    Origin origin,
    long version,
    long timestamp,
    Frontier log,
    SetHash cells,
    Usage usage,
    Pruning pruning) {

  /** The state of an origin of which nothing was pruned. */
  public OriginState(
      Origin origin, long version, long timestamp, Frontier log, SetHash cells, Usage usage) {
    this(origin, version, timestamp, log, cells, usage, Pruning.NONE);
  }

  /** Refuses negative numbers and a log that is longer than the number of writes. */
  public OriginState {
    Objects.requireNonNull(origin, "origin");
    Checks.version(version, 0);
    Checks.atLeast("timestamp", timestamp, 0);
    Objects.requireNonNull(log, "log");
    Objects.requireNonNull(cells, "cells");
    Objects.requireNonNull(usage, "usage");
    if (log.size() > Math.max(version, pruning.cutVersion())) {
      throw new IllegalArgumentException(
          "log size: got " + log.size() + ", want <= version " + version);
    }
  }

  /** The state of an origin that has no cells here yet. */
  public static OriginState empty(Origin origin) {
    return new OriginState(origin, 0, 0, Frontier.empty(), SetHash.empty(), Usage.NONE);
  }

  /** Size and root of its log. */
  public LogHead head() {
    return new LogHead(log.size(), log.root());
  }

  /**
   * Whether the log has jumped to a cut, while named cells from before that cut are still to come.
   */
  public boolean isBeforeCut() {
    return version < pruning.cutVersion();
  }

  OriginState with(Pruning other) {
    return new OriginState(origin, version, timestamp, log, cells, usage, other);
  }

  /**
   * The state with which a delta's entries continue: at the sender's cut, if the log is shorter.
   */
  public OriginState before(Delta delta) {
    LogStart start = delta.start();
    return start == null || start.size() <= log.size()
        ? this
        : new OriginState(
            origin, version, timestamp, start.frontier(), cells, usage, pruning.cut(start));
  }

  /** Compares the hashes last, because those may have to be computed first. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof OriginState that
        && version == that.version
        && timestamp == that.timestamp
        && origin.equals(that.origin)
        && usage.equals(that.usage)
        && pruning.equals(that.pruning)
        && log.equals(that.log)
        && cells.equals(that.cells);
  }

  @Override
  public int hashCode() {
    return Objects.hash(origin, version, timestamp);
  }

  Digest.Summary summary() {
    return new Digest.Summary(version, isBeforeCut() ? LogHead.UNKNOWN : head(), cells.digest());
  }

  OriginState with(long newVersion, long newTimestamp, Frontier newLog) {
    return new OriginState(origin, newVersion, newTimestamp, newLog, cells, usage, pruning);
  }

  OriginState with(SetHash newCells, Usage newUsage) {
    return new OriginState(origin, version, timestamp, log, newCells, newUsage, pruning);
  }
}
