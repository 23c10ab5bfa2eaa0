package io.parley.group;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.group.GroupRefusedException.Reason;
import io.parley.group.internal.LoadRecord;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupCell;
import io.parley.replica.LogIndex;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.Partitions;
import io.parley.replica.StateRef;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Stores the progress of a consumer group's member, for one request: new cursors, a failed entry,
 * or a checkpoint with states.
 *
 * <p>A cursor that has passed no entry of the group is not stored. Storing it would be a write,
 * which moves the other members' cursors in turn, so the group would never become idle.
 */
public final class Progress {
  private static final long MAX_MILLIS = Duration.ofDays(1).toMillis();

  private final WriteBatch batch;
  private final LogIndex index;
  private final Function<EntryFilter, VersionVector> readable;
  private final Group group;
  private final EntryFilter filter;
  private final String member;
  private final Optional<LoadRecord> load;

  /** A member's partitions mostly have equal cursors, so one query serves them all. */
  private final Map<List<VersionVector>, Boolean> passed = new HashMap<>();

  /** Refuses an unknown group, and another epoch than its present one. */
  public Progress(WriteBatch batch, LogIndex index, String group, String epoch, String member) {
    this(batch, index, filter -> batch.result().cuts(), group, epoch, member);
  }

  /**
   * The same for a log with an archive.
   *
   * @param index must not read the archive
   * @param readable gives the first position that a consumer can read
   */
  public Progress(
      WriteBatch batch,
      LogIndex index,
      Function<EntryFilter, VersionVector> readable,
      String group,
      String epoch,
      String member) {
    this.readable = readable;
    this.batch = batch;
    this.index = index;
    this.group = Group.get(batch, group);
    this.filter = this.group.definition().filter();
    this.member = GroupCell.requireName("member", member);
    this.group.requireEpoch(epoch);
    this.load = LoadRecord.of(batch, this.group.cell());
  }

  /**
   * Advances the cursors of partitions without state. A former owner may do so too: its work is
   * done, and cursors only move forward.
   *
   * @param replayed parked entries that were handled; ignored if they have failed again since
   */
  public void acknowledge(Map<Integer, VersionVector> cursors, Set<EntryRef> replayed) {
    batch.together(
        () ->
            new TreeMap<>(cursors)
                .forEach((number, cursor) -> advance(stateless(number), cursor, replayed)));
  }

  private void advance(Partition partition, VersionVector cursor, Set<EntryRef> replayed) {
    group.requireUnmoved(partition.number(), cursor);
    VersionVector next = partition.latest().cursor().merge(cursor);
    SortedMap<EntryRef, FailedEntry> failed = stillFailed(partition, next);
    partition.toReplay().stream()
        .map(FailedEntry::ref)
        .filter(replayed::contains)
        .forEach(ref -> failed.remove(ref));
    store(partition, next, List.of(), failed, 0);
  }

  /**
   * The stored failures, without those that the cursor has passed and that were either not parked,
   * and so have succeeded since, or discarded.
   */
  private static SortedMap<EntryRef, FailedEntry> stillFailed(
      Partition partition, VersionVector cursor) {
    SortedMap<EntryRef, FailedEntry> failed = Partition.byRef(partition.latest().failed());
    Set<FailedEntry> discarded = Set.copyOf(partition.toDiscard());
    failed
        .values()
        .removeIf(
            one -> one.ref().isCoveredBy(cursor) && (!one.parked() || discarded.contains(one)));
    return failed;
  }

  /**
   * Counts a failure, and parks the entry at the group's limit. In a partition with state, only a
   * checkpoint can park an entry.
   */
  public FailedEntry fail(EntryRef ref, String error) {
    return fail(ref, Optional.empty(), error);
  }

  /**
   * As {@link #fail(EntryRef, String)}, for a log with an archive. The writer must not read the
   * archive, so the caller passes an archived entry as {@code known}, which gives its partition.
   */
  public FailedEntry fail(EntryRef ref, Optional<Entry> known, String error) {
    Partition partition = group.partition(partitionOf(ref, known));
    group.requireOwner(member, partition.number());
    VersionVector cursor = partition.latest().cursor();
    SortedMap<EntryRef, FailedEntry> failed = stillFailed(partition, cursor);
    FailedEntry before = failed.get(ref);
    int tries = before == null ? 1 : before.tries() + 1;
    // Park the entry before the limit of tries if the cursor has already passed it. No poll would
    // deliver it again, so it would otherwise be lost without a trace.
    boolean parked =
        tries >= group.definition().maxTries()
            || ref.isCoveredBy(cursor)
            || (before != null && before.parked());
    FailedEntry next = FailedEntry.of(ref, tries, error, batch.now(), parked);
    failed.put(ref, next);
    store(
        parked ? stateless(partition.number()) : partition,
        cursor,
        partition.latest().states(),
        failed,
        0);
    return next;
  }

  /**
   * Stores an owner's states with the cursor and the parked entries that they reflect (I16). The
   * caller ensures that this node has the states' bytes.
   *
   * @param parked all of them; only ref, tries and error count
   * @return the partition's latest checkpoint, which is the previous one if nothing has changed
   */
  public PartitionCheckpoint checkpoint(
      int number,
      VersionVector cursor,
      List<StateRef> states,
      List<FailedEntry> parked,
      long durationMillis) {
    group.requireOwner(member, number);
    group.requireUnmoved(number, cursor);
    if (durationMillis < 0 || durationMillis > MAX_MILLIS) {
      throw new InvalidInputException(
          "durationMillis: got " + durationMillis + ", want 0 to " + MAX_MILLIS);
    }
    Partition partition = states.isEmpty() ? stateless(number) : group.partition(number);
    requireRoom(partition, parked.size());
    SortedMap<EntryRef, FailedEntry> stored = Partition.byRef(partition.latest().parked());
    SortedMap<EntryRef, FailedEntry> failed = new TreeMap<>();
    for (FailedEntry one : parked) {
      FailedEntry before = stored.get(one.ref());
      // A newly parked entry must be of this partition. A cut one has no header here to check.
      if (before == null
          && !isCut(one.ref())
          && partitionOf(one.ref(), Optional.empty()) != number) {
        throw new InvalidInputException(
            "parked: got " + one.ref() + ", want an entry of partition " + number);
      }
      failed.put(
          one.ref(),
          before != null && before.tries() == one.tries()
              ? before
              : new FailedEntry(one.ref(), one.tries(), one.error(), batch.now(), true));
    }
    // Without states, the stored cursor is merged with the member's and may be further. Entries
    // that were parked beyond the member's cursor are not its to drop, so they stay.
    if (states.isEmpty()) {
      stored.values().stream()
          .filter(one -> !one.ref().isCoveredBy(cursor))
          .forEach(one -> failed.putIfAbsent(one.ref(), one));
    }
    return store(
        partition,
        cursorToStore(partition, cursor, states),
        states.stream().sorted(Comparator.comparing(StateRef::name)).toList(),
        failed,
        durationMillis);
  }

  /** States need their own cursor, even if the stored one is further. */
  private static VersionVector cursorToStore(
      Partition partition, VersionVector cursor, List<StateRef> states) {
    return states.isEmpty() ? partition.latest().cursor().merge(cursor) : cursor;
  }

  private PartitionCheckpoint store(
      Partition partition,
      VersionVector cursor,
      List<StateRef> states,
      SortedMap<EntryRef, FailedEntry> failed,
      long millis) {
    PartitionCheckpoint before = partition.latest();
    // This node must have all entries that the cursor covers. Every node that gets this write then
    // has them too (I10).
    cursor.above(before.cursor()).forEach(this::requireHere);
    requireRoom(partition, failed.size());
    boolean sameStates = states.equals(before.states());
    // A checkpoint that only moves the cursor of unchanged states keeps its number.
    PartitionCheckpoint next =
        new PartitionCheckpoint(
            before.number() + (sameStates && partition.hasState() ? 0 : 1),
            batch.now(),
            member,
            cursor,
            states,
            List.copyOf(failed.values()));
    // Nothing of the group has changed. Both directions are tested, because a cursor with states
    // may also go back.
    if (sameStates
        && next.failed().equals(before.failed())
        && !passesEntries(before.cursor(), cursor)
        && !passesEntries(cursor, before.cursor())) {
      return before;
    }
    // Ask first: the old cursor and parked entries are the only evidence of being overtaken.
    Optional<LoadRecord> overtaken =
        load.filter(record -> isNewlyOvertaken(record, partition, failed.keySet()));
    partition.write(batch, next, group.definition().keep(), millis, this::timestamp);
    overtaken.ifPresent(record -> record.mark(batch, partition.number(), before.cursor()));
    return next;
  }

  /**
   * Whether this write must add the {@link LoadRecord}'s mark, which keeps a loss visible. For
   * example, a savepoint has put the cursor at 40, and another node has concurrently expired 41 to
   * 80. That shows only until the cursor passes 80. Likewise, the expiry of a parked entry shows
   * only while it is listed.
   *
   * @param stillListed the failed entries of the new checkpoint
   */
  private boolean isNewlyOvertaken(
      LoadRecord record, Partition partition, Set<EntryRef> stillListed) {
    VersionVector cursor = partition.latest().cursor();
    List<EntryRef> unparked =
        partition.parked().stream()
            .map(FailedEntry::ref)
            .filter(ref -> !stillListed.contains(ref))
            .toList();
    // Neither sign can exist then, which spares the usual write a query of the expiries.
    if (!record.isCatchingUp(cursor) && unparked.isEmpty()) {
      return false;
    }
    List<ExpiryCell> expiries = expiries().toList();
    return (expiries.stream().anyMatch(expiry -> record.isOvertaken(cursor, expiry))
            || unparked.stream().anyMatch(ref -> record.hasLost(ref, expiries, this::streamOf)))
        && !record.isMarked(partition.number());
  }

  private Optional<String> streamOf(EntryRef ref) {
    return first(EntryFilter.ALL, ref.origin(), ref.version() - 1, ref.version())
        .map(Entry::stream);
  }

  private Stream<ExpiryCell> expiries() {
    return index.streams().keySet().stream()
        .filter(filter::matchesStream)
        .flatMap(stream -> batch.named(ExpiryCell.KIND, stream).stream());
  }

  /** Whether a cursor that moves from one position to another passes any entry of the group. */
  private boolean passesEntries(VersionVector from, VersionVector to) {
    return passed.computeIfAbsent(
        List.of(from, to),
        _ ->
            to.above(from).entrySet().stream()
                    .anyMatch(
                        end ->
                            first(filter, end.getKey(), from.get(end.getKey()), end.getValue())
                                .isPresent())
                || passesCutEntries(from, to));
  }

  /**
   * Whether a cursor passes entries of the group that are no longer in the database. Any progress
   * among archived entries counts, because reading them again is slow. The other cut entries have
   * expired, and count if the cursor passes the end of an expiry in one of the group's streams.
   */
  private boolean passesCutEntries(VersionVector from, VersionVector to) {
    VersionVector cut = to.minimum(batch.result().cuts());
    if (from.covers(cut)) {
      return false;
    }
    // The entries between the first readable position and the cut are in the archive.
    boolean passesArchived = !from.merge(readable.apply(filter)).covers(cut);
    return passesArchived
        || expiries()
            .map(ExpiryCell::upTo)
            .anyMatch(last -> last.isCoveredBy(to) && !last.isCoveredBy(from));
  }

  private boolean isCut(EntryRef ref) {
    return ref.isCoveredBy(batch.result().cuts());
  }

  /**
   * An entry's timestamp. For a cut entry it is that of its origin's first remaining one, which is
   * later.
   */
  private Optional<Long> timestamp(EntryRef ref) {
    return first(EntryFilter.ALL, ref.origin(), ref.version() - 1, batch.version(ref.origin()))
        .map(Entry::timestamp);
  }

  /** The first selected entry in a range of versions. It may have arrived in this batch. */
  private Optional<Entry> first(EntryFilter filter, Origin origin, long after, long upTo) {
    return index.entries(filter, origin, after, upTo, 1, 1).stream()
        .findFirst()
        .or(
            () ->
                batch.changes().entries().stream()
                    .filter(
                        entry ->
                            entry.origin().equals(origin)
                                && entry.version() > after
                                && entry.version() <= upTo)
                    .filter(filter::matches)
                    .findFirst());
  }

  private int partitionOf(EntryRef ref, Optional<Entry> known) {
    requireHere(ref.origin(), ref.version());
    if (isCut(ref) && known.isEmpty()) {
      throw new GroupRefusedException(
          Reason.CONFLICT, "Retention has removed entry " + ref + "; continue with the next one");
    }
    // A parked entry may precede the group's start.
    EntryFilter streams = group.definition().startingAt(0).filter();
    Entry entry =
        (isCut(ref)
                ? known.filter(streams::matches)
                : first(streams, ref.origin(), ref.version() - 1, ref.version()))
            .orElseThrow(
                () ->
                    new InvalidInputException(
                        "ref: got %s, want an entry of group \"%s\"".formatted(ref, group.name())));
    return Partitions.of(entry, group.definition().partitions());
  }

  /** Returns a partition, and refuses one with states, whose cursor must not move without them. */
  private Partition stateless(int number) {
    Partition partition = group.partition(number);
    if (partition.hasState()) {
      throw new GroupRefusedException(
          Reason.CONFLICT,
          "Partition %d of group \"%s\" has state, so its progress can only be stored by a checkpoint with states"
              .formatted(number, group.name()));
    }
    return partition;
  }

  private void requireHere(Origin origin, long version) {
    if (batch.version(origin) < version) {
      throw new GroupRefusedException(
          Reason.BEHIND,
          "This node has %s up to version %d, and the request needs %d; retry, or continue from the stored cursors"
              .formatted(origin, batch.version(origin), version));
    }
  }

  /**
   * Refuses too many failed entries. A list that concurrent writes have taken beyond the limit may
   * keep its size, so that the partition can go on.
   */
  private void requireRoom(Partition partition, int failed) {
    if (failed > Math.max(PartitionCheckpoint.MAX_FAILED, partition.latest().failed().size())) {
      throw new GroupRefusedException(
          Reason.TOO_MANY,
          "Partition %d of group \"%s\" has reached the limit of %d failed entries; replay or discard parked ones"
              .formatted(partition.number(), group.name(), PartitionCheckpoint.MAX_FAILED));
    }
  }
}
