package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.history.StartMark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Collects, during a {@link ForkComparison}, what the peer's side of the fork has erased, expired
 * and purged. A write that the peer lacks may have been removed there on purpose, and must then not
 * be written again.
 *
 * <p>For example, n1 writes a register, is backed up, and deletes the register. All nodes purge the
 * tombstone. Then n1 is restored, and forks. Only n1 has the register now, as if it were a new
 * write of its side. Resolving the fork writes such cells again, which would bring the deleted
 * value back. {@link #mayHavePurged} finds the cells that may have gone that way, and {@link
 * #hasExpired} and {@link #erasure} do the same for entries.
 */
final class PeerRemovals {
  private final Replica replica;
  private final Origin origin;
  private final List<ErasureCell> erasures = new ArrayList<>();

  /** By stream, the version up to which the peer's side has expired this origin's entries. */
  private final Map<String, Long> expired = new HashMap<>();

  /** Timestamps of the peer's writes, by version. */
  private final NavigableMap<Long, Long> peerTimestamps = new TreeMap<>();

  /** The latest timestamp of a tombstone that the peer has purged; -1 if there is none. */
  private long purgedTimestamp = -1;

  /** See {@link #afterStart()}. */
  private long afterStart = Long.MAX_VALUE;

  PeerRemovals(Replica replica, Origin origin) {
    this.replica = replica;
    this.origin = origin;
  }

  /** Takes a cell that only the peer has. */
  void add(Cell cell) {
    wrote(cell.version(), cell.timestamp());
    if (cell instanceof NamedCell named
        && CellKinds.behavior(named) instanceof RetentionBehavior<NamedCell> behavior) {
      behavior.onlyThere(named, this);
    }
  }

  void erased(ErasureCell erasure) {
    erasures.add(erasure);
  }

  void expired(ExpiryCell expiry) {
    if (expiry.upTo().origin().equals(origin)) {
      expired.merge(expiry.name(), expiry.upTo().version(), Math::max);
    }
  }

  /** Takes a mark that only the peer has. A reminder does not say where its start was. */
  void started(StartMark mark) {
    if (!mark.isReminder()) {
      // The peer's number is unchecked, so it is capped to keep the addition from overflowing.
      afterStart = Math.min(afterStart, Math.min(mark.after(), Limits.MAX_VERSION) + 1);
    }
  }

  /**
   * The first version after a start ({@link StartMark}) that only the peer has; {@code
   * Long.MAX_VALUE} if there is none. The histories differ at that version, or earlier.
   */
  long afterStart() {
    return afterStart;
  }

  /** Notes that the peer's history has a write with this version and timestamp. */
  void wrote(long version, long timestamp) {
    peerTimestamps.put(version, timestamp);
  }

  /** Takes the stamp of the last tombstone of this origin that the peer has purged. */
  void purged(Stamp last) {

    purgedTimestamp = Math.max(purgedTimestamp, last.timestamp());
    wrote(last.version(), last.timestamp());
  }

  boolean hasPurged() {
    return latestPurged() >= 0;
  }

  /**
   * The latest timestamp of a tombstone that the peer may have purged. The peer reports only those
   * of the forked origin, but any origin can delete a value. So this node's own purges count too:
   * they were stable, so the peer has had those tombstones.
   */
  private long latestPurged() {
    return Math.max(purgedTimestamp, replica.state().purgedTimestamp());
  }

  /**
   * Whether the peer may once have had a cell that it lacks, and have purged all traces of it. A
   * purged tombstone must be late enough to have replaced the cell, and the cell must fit into the
   * peer's history.
   */
  boolean mayHavePurged(NamedCell cell) {
    return cell.deletableFrom() <= latestPurged() && fitsPeerHistory(cell);
  }

  /**
   * Whether a cell's stamp fits among the peer's known writes. Within one history, versions and
   * timestamps rise together. So if the peer has version 10 from 09:00 and version 14 from 09:05,
   * it may have had a version 12 from 09:02, but not one from 11:00.
   */
  private boolean fitsPeerHistory(NamedCell cell) {
    Map.Entry<Long, Long> later = peerTimestamps.higherEntry(cell.version());
    Map.Entry<Long, Long> earlier = peerTimestamps.lowerEntry(cell.version());
    return peerTimestamps.getOrDefault(cell.version(), cell.timestamp()) == cell.timestamp()
        && (later == null || later.getValue() > cell.timestamp())
        && (earlier == null || earlier.getValue() < cell.timestamp());
  }

  /** Whether an expiry of either side reaches the version of an entry. */
  boolean hasExpired(Entry entry) {
    return entry.version()
        <= Math.max(
            expired.getOrDefault(entry.stream(), 0L),
            replica.removals().expiredUpTo(origin, entry.stream()));
  }

  /** An erasure of either side that covers an entry. */
  Optional<Absence> erasure(Entry entry) {
    return erasures.stream()
        .filter(one -> one.covers(entry))
        .map(ErasureCell::absence)
        .findFirst()
        .or(() -> replica.removals().erasure(entry));
  }
}
