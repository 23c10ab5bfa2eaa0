package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.Feed;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.retention.CutCursors;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads through the archive at changing nodes. It must get each identity once, and be told when it
 * has missed expired entries (I15, I22).
 */
final class ArchiveConsumer {
  private final ArchiveChecker checker;
  private final EntryFilter filter;
  private final Map<Object, Entry> delivered = new HashMap<>();

  /** Expired events that it has passed knowingly. Their other copies are duplicates. */
  private final Set<Object> missed = new HashSet<>();

  private VersionVector cursor = VersionVector.EMPTY;

  ArchiveConsumer(ArchiveChecker checker, EntryFilter filter) {
    this.checker = checker;
    this.filter = filter;
  }

  /** A consumer with the same filter, at the beginning. */
  ArchiveConsumer fresh() {
    return new ArchiveConsumer(checker, filter);
  }

  /** Reads a page, and returns whether there is more. */
  boolean read(ArchiveMachine machine, int max) {
    LogIndex index = machine.reader.index();
    ReplicaState state = machine.state();
    Feed feed =
        Feed.read(
            machine.disk.store,
            index,
            state,
            cursor,
            filter,
            machine.server.gossip.lostWrites(),
            max,
            100_000);
    // After the read, because a cut may overtake it.
    Optional<VersionVector> first =
        CutCursors.firstPosition(machine.disk.store, index, machine.state(), cursor, filter);
    if (first.isPresent()) {
      checker.count("cursor expired");
      advance(first.get(), true);
      return true;
    }
    feed.entries().forEach(entry -> take(state, entry));
    advance(feed.next(), cursor.size() == 0);
    return feed.more();
  }

  private void take(ReplicaState state, Entry entry) {
    Entry original = checker.original(entry);
    Violation.unless(
        filter.matches(original) && !EntryRef.of(entry).isCoveredBy(cursor),
        "%s is not after %s with %s",
        entry,
        cursor,
        filter);
    Violation.unless(
        entry.hasBody()
            ? Arrays.equals(entry.payload(), original.payload())
            : !entry.isArchived() && checker.records.removes(original),
        "I22 delivered without its body: %s, %s",
        entry,
        entry.absence());
    Entry earlier = delivered.put(event(original), original);
    // A copy that was removed, or lost with its disk, cannot be recognised.
    Violation.unless(
        earlier == null
            || (!earlier.equals(original)
                && (isHidden(earlier)
                    || checker.records.expires(earlier)
                    || earlier.version() > state.version(earlier.origin()))),
        "I15 delivered twice: %s and %s",
        earlier,
        entry);
    if (entry.hasBody() && EntryRef.of(entry).isCoveredBy(state.cuts())) {
      checker.count("read below the cut");
    }
  }

  private void advance(VersionVector next, boolean mayMissExpired) {
    for (Entry entry : checker.written()) {
      EntryRef ref = EntryRef.of(entry);
      if (ref.isCoveredBy(next) && !ref.isCoveredBy(cursor) && filter.matches(entry)) {
        if (mayMissExpired && checker.records.expires(entry)) {
          missed.add(event(entry));
        }
        Entry copy = delivered.get(event(entry));
        Violation.unless(
            copy != null
                || isHidden(entry)
                || missed.contains(event(entry))
                || (mayMissExpired && repeatsExpired(entry, next)),
            "I22 skipped: %s (expired: %s) from %s to %s with %s",
            entry,
            checker.records.expires(entry),
            cursor,
            next,
            filter);
        if (copy != null && !copy.equals(entry)) {
          checker.count("copy skipped");
        }
      }
    }
    cursor = next;
  }

  /** Whether an expired copy precedes the entry in the log, even if it was written afterwards. */
  private boolean repeatsExpired(Entry entry, VersionVector next) {
    return checker.written().stream()
        .filter(one -> event(one).equals(event(entry)) && one.timestamp() < entry.timestamp())
        .anyMatch(one -> EntryRef.of(one).isCoveredBy(next) && checker.records.expires(one));
  }

  /** A key goes with its body. */
  private boolean isHidden(Entry entry) {
    return filter.key() != null && checker.records.removes(entry);
  }

  private static Object event(Entry entry) {
    return entry.header().identity() == null ? entry.stamp() : entry.header().identity();
  }
}
