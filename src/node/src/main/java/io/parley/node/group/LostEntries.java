package io.parley.node.group;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.group.GroupRefusedException;
import io.parley.group.savepoint.internal.Savepoint;
import io.parley.node.state.EventLog;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.LogIndex;
import io.parley.replica.PartitionCheckpoint;
import io.parley.text.internal.Warning;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks, before a savepoint is loaded, whether the group would need entries whose bodies are lost
 * at all nodes. No record lists such entries, so it reads all that the savepoint has yet to handle,
 * also from the archive. Use an instance for one search.
 */
@NullMarked
final class LostEntries {
  /** Limits the bytes read, because the request waits for the search. */
  static final long MAX_BYTES = 512L << 20;

  private static final int PAGE = 1024;

  private final Savepoint saved;
  private final LogIndex index;
  private long bytesLeft;
  private boolean complete = true;
  private long count;
  private @Nullable Entry first;

  LostEntries(Savepoint saved, LogIndex index, long maxBytes) {
    this.saved = saved;
    this.index = index;
    this.bytesLeft = maxBytes;
  }

  /**
   * Refuses the savepoint if such an entry is lost, and otherwise returns the load's warnings.
   *
   * @param here the versions that this node has
   * @param discard whether to go on without lost entries
   */
  List<Warning> check(VersionVector here, boolean discard) {
    searchParked();
    VersionVector least = saved.least();
    here.above(least).forEach((origin, end) -> searchLater(origin, least.get(origin), end));
    List<Warning> warnings = new ArrayList<>();
    if (first != null) {
      String loss =
          "No node has the payload of %d of the entries that the savepoint has yet to handle, such as %s of stream \"%s\""
              .formatted(count, EntryRef.of(first), first.stream());
      if (!discard) {
        throw new GroupRefusedException(
            GroupRefusedException.Reason.CONFLICT,
            loss + "; load a later savepoint, or add discardExpired=true to give up lost entries");
      }
      warnings.add(
          new Warning(
              "savepoint-entries-lost",
              loss + ". The group's results will lack them, so make up for them yourself"));
    }
    if (!complete) {
      warnings.add(
          new Warning(
              "savepoint-entries-unchecked",
              "Too many entries follow the savepoint to check them all for lost payloads. Watch the members for entries that are marked as lost"));
    }
    return warnings;
  }

  /** Checks the parked entries before the cursor. {@link #searchLater} covers those after it. */
  private void searchParked() {
    EntryFilter streams = saved.definition().startingAt(0).filter();
    for (PartitionCheckpoint checkpoint : saved.checkpoints()) {
      for (FailedEntry parked : checkpoint.parked()) {
        EntryRef ref = parked.ref();
        if (ref.isCoveredBy(checkpoint.cursor())) {
          read(streams, ref.origin(), ref.version() - 1, ref.version()).forEach(this::countIfLost);
        }
      }
    }
  }

  private void searchLater(Origin origin, long after, long upTo) {
    EntryFilter filter = saved.definition().filter();
    for (long at = after; at < upTo; ) {
      List<Entry> page = read(filter, origin, at, upTo);
      page.stream().filter(saved::precedes).forEach(this::countIfLost);
      at = page.isEmpty() ? upTo : page.get(page.size() - 1).version();
    }
  }

  /** Gives nothing once the search has reached its limit. */
  private List<Entry> read(EntryFilter filter, Origin origin, long after, long upTo) {
    if (bytesLeft <= 0) {
      complete = false;
      return List.of();
    }
    List<Entry> page =
        index.entries(filter, origin, after, upTo, PAGE, Math.min(bytesLeft, EventLog.PAGE_BYTES));
    bytesLeft -= page.stream().mapToLong(Entry::weight).sum();
    return page;
  }

  private void countIfLost(Entry entry) {
    Absence absence = entry.absence();
    if (absence != null && absence.cause() == Absence.Cause.LOST) {
      count++;
      first = first == null ? entry : first;
    }
  }
}
