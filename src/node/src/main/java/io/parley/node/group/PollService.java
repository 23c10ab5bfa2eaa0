package io.parley.node.group;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.Placement;
import io.parley.node.state.ConsumerChoices;
import io.parley.node.state.EventLog;
import io.parley.node.state.ForkedEnds;
import io.parley.node.writer.FeedRules;
import io.parley.node.writer.Writes;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.Feed;
import io.parley.replica.GroupEpoch;
import io.parley.replica.LogIndex;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionFeed;
import io.parley.replica.Partitions;
import io.parley.replica.ReplayCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.internal.history.MovedRanges;
import io.parley.replica.internal.stream.StatementStreams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of the partitions that a member of a consumer group owns. It writes nothing.
 * Thread-safe.
 *
 * <p>An entry that keeps failing is <b>parked</b>: the cursor moves on, and the group remembers it.
 * A <b>replay</b> delivers a parked entry again. A page has the replays first, and then the entries
 * after the cursors.
 */
public final class PollService {
  /**
   * What a member asks for.
   *
   * @param epoch null: the present one
   * @param cursors null: all its partitions from their stored cursors, with the requested replays
   * @param replay entries to deliver again; only with {@code cursors}
   * @param maxWait how long to wait if there is nothing
   */
  public record Request(
      String member,
      @Nullable String epoch,
      @Nullable SortedMap<Integer, VersionVector> cursors,
      List<EntryRef> replay,
      int max,
      Duration maxWait) {}

  /**
   * An entry for the member.
   *
   * @param conflict whether another entry has its identity and different content
   * @param effect the values that the entry takes out and adds, as a correction does. It is null
   *     unless the member reads changes, and for an entry that is simply a new event
   */
  public record Item(
      Entry entry,
      int partition,
      boolean conflict,
      boolean replay,
      EventChanges.@Nullable Effect effect) {
    public Item(Entry entry, int partition, boolean conflict, boolean replay) {
      this(entry, partition, conflict, replay, null);
    }
  }

  /**
   * A page; see {@link PartitionFeed}.
   *
   * @param replayed the replays that it settles, also those whose entries are no longer in the log
   * @param epoch the group's present run, which a rewind or a deletion ends
   * @param more whether the member should poll again at once
   * @param behind whether this node lacks writes that it needs in order to go on
   */
  public record Result(
      GroupEpoch epoch,
      List<Item> items,
      List<EntryRef> replayed,
      SortedMap<Integer, VersionVector> cursors,
      boolean more,
      boolean behind) {}

  /**
   * What a member must hear of while it waits. A plain renewal changes none of it.
   *
   * @param targets the partitions that {@link Placement} intends for the member
   * @param free those of its targets that have no owner
   */
  record Assignment(
      Stamp group,
      List<Integer> owned,
      List<Integer> targets,
      List<Integer> free,
      Set<Stamp> replayRequests) {}

  private final Writes writer;
  private final Store store;
  private final LogIndex index;
  private final boolean everyCopy;
  private final boolean corrections;
  private final @Nullable EventChanges changes;

  public PollService(Writes writer, Store store, LogIndex index) {
    this(writer, store, index, false, false, null);
  }

  private PollService(
      Writes writer,
      Store store,
      LogIndex index,
      boolean everyCopy,
      boolean corrections,
      @Nullable EventChanges changes) {
    this.changes = changes;
    this.corrections = corrections;
    this.everyCopy = everyCopy;
    this.writer = writer;
    this.store = store;
    this.index = index;
  }

  /** A service whose polls skip no duplicates and mark no conflicts. */
  public PollService withEveryCopy() {
    return new PollService(writer, store, index, true, corrections, changes);
  }

  /** The same polls with or without corrections. By default, they leave them out. */
  public PollService withCorrections(boolean wanted) {
    return new PollService(writer, store, index, everyCopy, wanted, null);
  }

  /** The same polls with the effects of corrections. They need the member's own cursors. */
  public PollService withChanges(EventChanges source) {
    return new PollService(writer, store, index, everyCopy, true, source);
  }

  /**
   * Begins a poll.
   *
   * @param groups reads the group and checks the caller's rights, since it can change during a wait
   * @param time the node's, in microseconds
   */
  public Poll open(Supplier<Group> groups, Request request, LongSupplier time) {
    return open(groups, request, ConsumerChoices.GOES_ON, time);
  }

  /** The same for a member that may have to stop. */
  public Poll open(
      Supplier<Group> groups, Request request, ConsumerChoices choices, LongSupplier time) {
    return new Poll(
        this,
        request,
        choices,
        time,
        () -> {
          Group group = groups.get();
          if (request.epoch() != null) {
            group.requireEpoch(request.epoch());
          }
          return group;
        });
  }

  ReplicaState state() {
    return writer.state();
  }

  Assignment assignment(Group group, String member) {
    List<Integer> owned = group.ownedBy(member);
    Placement placement = group.placement();
    List<Integer> targets =
        IntStream.range(0, group.definition().partitions())
            .filter(partition -> placement.target(partition).equals(Optional.of(member)))
            .boxed()
            .toList();
    Set<String> names =
        owned.stream()
            .map(partition -> PartitionCell.name(group.name(), partition))
            .collect(Collectors.toSet());
    return new Assignment(
        group.cell().stamp(),
        owned,
        targets,
        targets.stream().filter(partition -> placement.owner(partition).isEmpty()).toList(),
        store.all(ReplayCell.KIND).stream()
            .filter(cell -> names.contains(cell.name()))
            .map(ReplayCell::stamp)
            .collect(Collectors.toSet()));
  }

  /**
   * Reads the replays, and fills the page with the entries after the cursors.
   *
   * @param given the cursors of {@code start}, or later ones with nothing to deliver in between
   */
  Result read(PollStart start, SortedMap<Integer, VersionVector> given, int max) {
    Result page = readEntries(start, given, max);
    if (changes == null) {
      return page;
    }
    EventChanges.Page changed =
        changes.of(
            page.items(), given, start.definition().partitions(), start.definition().filter());
    if (changed.taken() == page.items().size()) {
      return new Result(
          page.epoch(),
          changed.items(),
          page.replayed(),
          page.cursors(),
          page.more(),
          page.behind());
    }
    // Only a part of the page could be converted. Read a page of just that size, so that the
    // cursors match the items. If nothing could be converted, report that this node is behind.
    return changed.taken() > 0
        ? read(start, given, changed.taken())
        : new Result(page.epoch(), List.of(), List.of(), given, true, true);
  }

  private Result readEntries(PollStart start, SortedMap<Integer, VersionVector> given, int max) {
    ForkedEnds ends = ForkedEnds.of(writer, given.values());
    ReplicaState state = writer.state();
    MovedRanges moved = Feed.moved(store, state, least(given, state));
    if (given.values().stream().anyMatch(moved::affect)) {
      // Entries have moved since the poll began. The next read refuses or corrects the cursors.
      return new Result(start.epoch(), List.of(), List.of(), given, true, true);
    }
    SortedMap<Integer, VersionVector> cursors = new TreeMap<>(given);
    cursors.replaceAll((partition, cursor) -> moved.correct(cursor));
    int partitions = start.definition().partitions();
    EntryFilter filter = start.definition().filter();
    List<Item> items = new ArrayList<>();
    List<EntryRef> replayed = new ArrayList<>();
    long bytes = EventLog.PAGE_BYTES;
    for (EntryRef ref : start.replay()) {
      if (!ref.isCoveredBy(state.version())) {
        return new Result(start.epoch(), items, replayed, cursors, true, true);
      }
      // A parked entry may precede the group's start.
      Item item = replay(start, start.definition().startingAt(0).filter(), ref).orElse(null);
      // The body is missing here, but a peer may still send it. Wait for that, instead of
      // using up the replay on an entry without a payload.
      if (item != null && state.of(ref.origin()).pruning().isUnverified(item.entry())) {
        return new Result(start.epoch(), items, replayed, cursors, true, true);
      }
      replayed.add(ref);
      if (item == null) {
        // The entry was cut or is hidden. Or its timestamp was corrected, which writes it again
        // under a new ref, and the group gets that copy like any new entry.

        continue;
      }
      items.add(item);
      bytes -= item.entry().weight();
      if (items.size() == max || bytes <= 0) {
        return new Result(start.epoch(), items, replayed, cursors, true, false);
      }
    }
    PartitionFeed page =
        PartitionFeed.read(
            store,
            index,
            state,
            cursors,
            partitions,
            filter,
            new FeedRules(writer.lostWrites(), everyCopy, corrections, changes != null),
            max - items.size(),
            bytes);
    if (ends.stopBefore(state.version())) {
      page = limit(page, ends, cursors, least(cursors, state));
    }
    for (Entry entry : page.entries()) {
      // A parked entry can lie after the cursor. Null means that this one is not parked. If it is,
      // it is delivered only if its replay was requested.
      Boolean replay = start.ahead().get(EntryRef.of(entry));
      if (replay != null && replay) {
        replayed.add(EntryRef.of(entry));
      }
      if (replay == null || replay) {
        items.add(
            new Item(
                entry, Partitions.of(entry, partitions), page.isConflict(entry), replay != null));
      }
    }
    return new Result(start.epoch(), items, replayed, page.cursors(), page.more(), page.behind());
  }

  private static VersionVector least(Map<Integer, VersionVector> cursors, ReplicaState state) {
    return cursors.values().stream().reduce(VersionVector::minimum).orElseGet(state::version);
  }

  /** Shortens a page, so that no cursor passes the {@link ForkedEnds} of an unresolved fork. */
  private static PartitionFeed limit(
      PartitionFeed page,
      ForkedEnds ends,
      SortedMap<Integer, VersionVector> cursors,
      VersionVector least) {
    VersionVector reached =
        page.cursors().values().stream().reduce(VersionVector::minimum).orElse(least);
    Feed part =
        ends.limit(
            least, new Feed(page.entries(), reached, page.more(), page.behind(), page.conflicts()));
    SortedMap<Integer, VersionVector> next = new TreeMap<>(cursors);
    next.replaceAll((partition, cursor) -> cursor.merge(part.next()));
    return new PartitionFeed(part.entries(), next, part.more(), part.behind(), part.conflicts());
  }

  /**
   * Whether a poll has skipped entries: a replay's entry was cut, or a cursor is {@linkplain
   * Overruns overrun}. Ask after the poll's read, because a cut may happen during it.
   */
  boolean isOverrun(Group group, PollStart start) {
    VersionVector cuts = index.cuts(store.visible(writer.state()), start.definition().filter());
    return start.replay().stream().anyMatch(ref -> ref.isCoveredBy(cuts))
        || areCursorsOverrun(group, start);
  }

  /** As {@link #isOverrun}, without the replays. */
  boolean areCursorsOverrun(Group group, PollStart start) {
    VersionVector cuts = index.cuts(store.visible(writer.state()), start.definition().filter());
    return new Overruns(store).anySinceLoad(group, start.cursors().values())
        || new Overruns(store)
            .any(
                group,
                start.cursors().values().stream()
                    .filter(cursor -> !cursor.covers(cuts))
                    .distinct()
                    .toList());
  }

  /**
   * Reads a parked entry for its replay. An empty result means that the replay is settled without a
   * delivery: the entry is no longer in the log, or consumers may no longer get it.
   *
   * <p>A member that sends its own cursors also names the refs, so they are checked. Otherwise it
   * could read the entries of any partition.
   */
  private Optional<Item> replay(PollStart start, EntryFilter filter, EntryRef ref) {
    Optional<Item> found =
        index.entries(filter, ref.origin(), ref.version() - 1, ref.version(), 1, 1).stream()
            .map(
                entry ->
                    new Item(
                        entry,
                        Partitions.of(entry, start.definition().partitions()),
                        PartitionFeed.hasConflict(index, writer.state(), filter, entry),
                        true))
            .findFirst();
    if (found.isPresent() ? isOfOtherMember(start, found.get()) : isOfOtherStream(ref)) {
      throw new InvalidInputException(
          "replay: got " + ref + ", want an entry of a partition in cursors");
    }
    return found.filter(item -> !isHidden(item.entry()));
  }

  /**
   * Whether an entry is in none of the member's partitions. A member that reads changes is exempt.
   * A correction that moves an event from key a to key b is in b's partition, but a's partition
   * gets it too, to take the old value out, and may park it.
   */
  private boolean isOfOtherMember(PollStart start, Item item) {
    return changes == null && !start.cursors().containsKey(item.partition());
  }

  /**
   * Whether the log has an entry above the cut that the group's filter has not found. Streams of
   * statements are exempt: a stored group with a pattern such as *.sales may have parked one that
   * its filter does not select.
   */
  private boolean isOfOtherStream(EntryRef ref) {
    return !ref.isCoveredBy(writer.state().cuts())
        && index
            .headers(EntryFilter.ALL, ref.origin(), ref.version() - 1, ref.version(), 1)
            .stream()
            .anyMatch(header -> !StatementStreams.includes(header.stream()));
  }

  private static boolean isHidden(Entry entry) {
    return StatementStreams.isHidden(entry.stream(), entry.hasBody(), entry.attributes().writer());
  }
}
