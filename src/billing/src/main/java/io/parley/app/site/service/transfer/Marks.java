package io.parley.app.site.service.transfer;

import com.google.protobuf.ByteString;
import io.parley.app.site.Position;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.Mark;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.head.PrunedException;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex;
import io.parley.replica.LogStart;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks a receiver's position against this node's logs, and makes the marks of a new position.
 *
 * <p>A <b>mark</b> says how far the receiver of a site link has one log. A version alone would not
 * do, because a restored database uses versions again. So a mark also has the number of entries and
 * their Merkle root. A log whose root differs from its mark is <b>forked</b>. Thread-safe.
 */
final class Marks {
  private static final int MAX_KNOWN = 16_384;

  /**
   * A position whose versions are those of this node's logs.
   *
   * @param forked the logs that contradict their marks
   * @param restarted whether any mark was moved back, as those of forked logs are
   * @param undecided whether this node has too little of a log to compare it
   */
  record Checked(Position position, Set<String> forked, boolean restarted, boolean undecided) {}

  private record Known(long generation, Mark mark) {}

  private final Host host;

  /** The versions of marks that have matched. An idle receiver sends the same ones all the time. */
  private final Map<Known, Long> known = new ConcurrentHashMap<>();

  Marks(Host host) {
    this.host = host;
  }

  /**
   * Compares each mark of a receiver's position with this node's log. Say that a mark has 100
   * entries of n1. There are these outcomes:
   *
   * <ul>
   *   <li><b>It matches</b>: the first 100 entries here have its root. Sending goes on from there.
   *   <li><b>Forked</b>: n1 was restored to 80 entries. It has since written others, or this node
   *       is n1, which cannot be waiting for its own entries.
   *   <li><b>Undecided</b>: this node has only 80, and the rest may still come from a peer. The
   *       mark stays as it is. So does the mark of a log of which this node has no entry to send.
   *   <li><b>Ended</b>: this node has only 80, and no more will come. That is not reported as a
   *       fork, but the root of 100 entries cannot show whether the receiver has these 80.
   * </ul>
   *
   * <p>A forked or ended log is <b>restarted</b>; see {@link #movedBack}.
   *
   * @param fallback an earlier position of the same receiver, from which a log can be sent again
   */
  Checked check(Position position, Position fallback, ReplicaState state) {
    Set<String> forked = new TreeSet<>();
    Set<String> restarted = new TreeSet<>();
    Set<String> undecided = new TreeSet<>();
    Position checked =
        position.map(
            (pattern, mark) -> {
              Origin origin = Origin.parse(mark.getOrigin());
              OriginState log = state.of(origin);
              Optional<Mark> same = matching(mark, log);
              if (same.isPresent() || log.log().size() == 0) {
                return same.orElse(mark);
              }
              // The log is forked if it cannot be merely behind the mark.
              if (log.log().size() >= mark.getSize()
                  || log.version() >= mark.getVersion()
                  || origin.equals(state.current())) {
                forked.add(mark.getOrigin());
              } else if (!host.hasAll(VersionVector.EMPTY.with(origin, mark.getVersion()))) {
                undecided.add(mark.getOrigin());
                return mark;
              }
              restarted.add(mark.getOrigin());
              return movedBack(mark, fallback.mark(pattern, origin), log);
            });
    return new Checked(checked, forked, !restarted.isEmpty(), !undecided.isEmpty());
  }

  /**
   * The mark from which a log is sent again: the fallback if it matches the log, or else the log's
   * beginning. A fallback beyond the receiver's mark is not used, because it would skip entries
   * that the receiver lacks.
   *
   * <p>The mark keeps its latest timestamp. That tells which entries the receiver has had before,
   * so that they are not reported as missed if they have expired by now.
   */
  private Mark movedBack(Mark mark, Mark fallback, OriginState log) {
    return matching(fallback, log)
        .filter(earlier -> earlier.getSize() <= mark.getSize())
        .orElse(Mark.getDefaultInstance())
        .toBuilder()
        .setOrigin(mark.getOrigin())
        .setLatest(mark.getLatest())
        .build();
  }

  /**
   * Whether the last entry that a mark has passed is in no log of this cluster any more, as after a
   * restore from an older backup. The entry is looked up by its timestamp, because its version may
   * have been used again.
   */
  boolean isLost(Mark mark) {
    Origin origin = Origin.parse(mark.getOrigin());
    ReplicaState state = host.state();
    long time = mark.getLatest();
    // A missing entry proves no loss if retention has cut the log up to its time, or if it is of
    // another origin whose writes may still arrive from a peer.
    if (time <= host.store().start(origin).map(LogStart::timestamp).orElse(0L)
        || !(origin.equals(state.current())
            || host.hasAll(VersionVector.EMPTY.with(origin, mark.getVersion())))) {
      return false;
    }
    EntryFilter at = new EntryFilter(List.of(), null, time, time + 1);
    long end = host.state().version(origin);
    return host.localIndex().headers(at, origin, state.cuts().get(origin), end, 1).isEmpty();
  }

  /**
   * The mark with the version that it has in this node's log; empty if the log is shorter or has
   * another root.
   */
  private Optional<Mark> matching(Mark mark, OriginState log) {
    if (mark.getSize() == 0) {
      return Optional.of(mark.toBuilder().setVersion(0).build());
    }
    if (mark.getSize() > log.log().size()) {
      return Optional.empty();
    }
    Known key = new Known(host.localIndex().generation(), mark);
    Long version = known.get(key);
    if (version == null) {
      // If the hashes are cut, the root cannot be compared, and the mark is accepted. Its entries
      // could not be sent again anyway.
      if (!root(log, mark.getSize()).map(mark.getRoot()::equals).orElse(true)) {
        return Optional.empty();
      }
      version = versionOf(log, mark);
      if (known.size() >= MAX_KNOWN) {
        known.clear();
      }
      known.put(key, version);
    }
    return Optional.of(mark.toBuilder().setVersion(version).build());
  }

  private Optional<ByteString> root(OriginState log, long size) {
    try {
      return Optional.of(
          Wire.bytes(
              size == log.log().size()
                  ? log.log().root()
                  : host.tiles().tree(log.origin(), size).root()));
    } catch (PrunedException e) {
      return Optional.empty();
    }
  }

  /**
   * Converts a mark's number of entries to a version of this node's log, from which reading can go
   * on. The mark's own version is only a hint. A shop that is restored may lose 100 writes of
   * registers and no entry: its root still matches, but its next entry gets a version below the
   * mark's, and would be skipped. If the hint does not fit, a binary search finds the greatest
   * version that covers no entry beyond the mark, apart from expired ones.
   */
  private long versionOf(OriginState log, Mark mark) {
    // If the mark has 100 entries and the first 150 have expired, sizeAt() may never give 100,
    // because it sees only readable headers. Any version that covers 100 to 150 is then right.
    long maxSize = Math.max(mark.getSize(), host.log().firstSequence(log.origin()));
    long hint = Math.min(mark.getVersion(), log.version());
    long covered = sizeAt(log, hint);
    if (covered >= mark.getSize() && covered <= maxSize) {
      return hint;
    }
    long low = 0;
    for (long high = log.version(); low < high; ) {
      long middle = (low + high + 1) >>> 1;
      if (sizeAt(log, middle) <= maxSize) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** The sequence of the first entry after a version. */
  long sizeAt(OriginState log, long version) {
    LogIndex index = host.index();
    long after = Math.max(version, host.log().first(EntryFilter.ALL).get(log.origin()));
    return after >= log.version()
        ? log.log().size()
        : index.headers(EntryFilter.ALL, log.origin(), after, log.version(), 1).stream()
            .mapToLong(Entry::sequence)
            .findFirst()
            .orElse(log.log().size());
  }

  /** The mark of a log's first entries; empty if their hashes are cut. */
  Optional<Mark> of(OriginState log, long version, long size, long latest) {
    return root(log, size)
        .map(
            root ->
                Mark.newBuilder()
                    .setOrigin(log.origin().toString())
                    .setVersion(version)
                    .setSize(size)
                    .setRoot(root)
                    .setLatest(latest)
                    .build());
  }
}
