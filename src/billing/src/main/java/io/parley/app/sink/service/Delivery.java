package io.parley.app.sink.service;

import io.parley.app.sink.Message;
import io.parley.app.sink.Target;
import io.parley.app.sink.TargetException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.Partition;
import io.parley.node.group.PollService;
import io.parley.node.group.PollService.Item;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.internal.history.MovedRanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends one page of a sink's entries to its {@link Target}, and stores the progress in the sink's
 * consumer group.
 *
 * <p>If the target refuses a batch, the batch is halved until the refused entry is alone. The sink
 * then waits at that entry, as in an outage. If its definition or an administrator asks for it, the
 * entry is <b>parked</b> instead: the group records it for a later replay, and the cursor moves on.
 * After repeated outages the same search runs, but only to name the entry that blocks the sink. An
 * <b>overrun</b> is recorded if entries expired or were lost before their delivery. Each instance
 * runs once.
 */
final class Delivery {
  private static final int PAGE = 1000;

  /** A slow target's progress is stored this often, which limits what a crash repeats. */
  private static final long MAX_MICROS = TimeUnit.SECONDS.toMicros(2);

  /** After so many failures in a row, it looks for a single entry that causes them. */
  private static final int TRIES_OF_A_BATCH = 2;

  private final Sinks.Parts parts;
  private final String sink;
  private final Group group;
  private final Notes notes;

  /** Whether outages have lasted so long that batches are split to find an entry at fault. */
  private final boolean isolatingFailure;

  private final Target target;
  private final boolean parks;
  private final BooleanSupplier shouldSend;
  private final Partition partition;
  private final Messages selection;
  private final GroupProgress progress;
  private final Set<EntryRef> replayed = new HashSet<>();
  private long deadline;
  private MovedRanges moved = MovedRanges.NONE;
  private VersionVector cursor = VersionVector.EMPTY;
  private boolean overrunToReport;
  private boolean progressed;
  private boolean caughtUp;
  private int delivered;
  private @Nullable String obstacle;
  private SinkStatus.@Nullable Blocker blocker;

  /**
   * @param shouldSend whether this node should still send
   */
  Delivery(
      Sinks.Parts parts,
      String sink,
      Group group,
      Notes notes,
      Target target,
      boolean parks,
      BooleanSupplier shouldSend) {
    this.parts = parts;
    this.sink = sink;
    this.group = group;
    this.notes = notes;
    this.isolatingFailure =
        notes
            .outage()
            .filter(one -> one.tries() >= TRIES_OF_A_BATCH || one.entry() != null)
            .isPresent();
    this.target = target;
    this.parks = parks;
    this.shouldSend = shouldSend;
    this.partition = group.partition(0);
    this.selection = new Messages(parts, group, target.corrections());
    this.progress = new GroupProgress(parts, sink, group);
    this.deadline = parts.time().getAsLong() + MAX_MICROS;
  }

  int delivered() {
    return delivered;
  }

  /** Why the run could not go on, although the target works. */
  Optional<String> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  /** After a failure, the entry that was being sent alone. */
  SinkStatus.@Nullable Blocker blocker() {
    return blocker;
  }

  /**
   * Delivers the next page, and returns whether more is due at once.
   *
   * @param storeIdle true every few seconds. The cursor is then stored even if it has passed
   *     nothing to deliver, and stale entries are sent even during a backlog
   */
  boolean run(boolean storeIdle) throws TargetException {
    Optional.ofNullable(notes.lateSkips())
        .ifPresent(late -> late.count(parts, sink, group, notes.rewinds()));
    Target.Past past = parts.past();
    moved = past.moved();
    VersionVector acknowledged = moved.correct(partition.latest().cursor());
    Rewinds rewinds = notes.rewinds();
    EarlierEpochs earlier = new EarlierEpochs(parts, group, rewinds);
    Target.History history =
        new Target.History(
            group.cell().began(),
            rewinds.firstStart(group),
            earlier.requiredCursor(moved),
            notes.doubts(),
            () -> earlier.reportDroppedRows(this::reportOverrun));
    VersionVector start = target.open(history, acknowledged, past);
    if (parts.writer().forked().isPresent() && !parts.writer().state().version().covers(start)) {
      // The cursor may be a position in the fork's other history, which this node does not have.
      obstacle = "It waits until a fork is resolved";
      return false;
    }
    cursor = start;
    Set<EntryRef> requested = refs(partition.toReplay());
    // A replay beyond the cursor needs no separate read, because the feed will bring its entry.
    VersionVector passed = start.merge(acknowledged);
    List<EntryRef> replay = requested.stream().filter(ref -> ref.isCoveredBy(passed)).toList();
    VersionVector known = parts.writer().state().version();
    PollService.Result page = read(start, replay);
    if (page.behind()) {
      reportMissingWrites(known);
    }
    if (page.items().isEmpty() && !page.more() && storeIdle) {
      target.caughtUp();
    }
    if (page.items().isEmpty()
        && page.replayed().isEmpty()
        && !page.more()
        && partition.toDiscard().isEmpty()
        && !storeIdle) {
      return sendStale(past);
    }
    // A replay that is done (replayed) but has no item means that its entry has left the log.
    overrunToReport =
        hasUndeliveredExpired(start)
            || page.replayed().size() > page.items().stream().filter(Item::replay).count();

    Set<EntryRef> parked = refs(partition.latest().parked());
    List<Item> items =
        page.items().stream()
            .filter(item -> !parked.contains(ref(item)) || requested.contains(ref(item)))
            .toList();
    // A target may send these ahead of their turn, so only those that can go as they are count.
    target.expect(
        items.stream()
            .filter(item -> item.entry().absence() == null && !requested.contains(ref(item)))
            .filter(item -> !ref(item).equals(notes.aside()) && selection.isSelected(item.entry()))
            .map(selection::of)
            .toList(),
        message -> parts.views().removals().erasures().coversFirstWrite(message.entry()));
    try {
      if (!sendInBatches(items)) {
        return true;
      }
      advance(List.of(), Objects.requireNonNull(page.cursors().get(0)), past);
      replayed.addAll(page.replayed());
      boolean more = page.more() && !page.behind();
      // A backlog goes before stale entries, because it may hold the entries that made them stale.
      return ((!more || storeIdle) && sendStale(past)) || more;
    } finally {
      if (progressed) {
        progress.acknowledge(acknowledged, cursor, replayed);
      }
    }
  }

  private void reportMissingWrites(VersionVector known) {
    String nodes =
        cursor.above(known).keySet().stream()
            .map(Origin::node)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    obstacle =
        "It waits for writes of %s that its target has and this node lacks. Start or remove that node"
            .formatted(nodes.isEmpty() ? "another node" : nodes);
  }

  /** Sends a page of the entries that the target needs again, and returns whether more is due. */
  private boolean sendStale(Target.Past past) throws TargetException {
    Set<EntryRef> parked = refs(partition.latest().parked());
    Target.Stale stale =
        target.stale(
            past,
            entry ->
                !parked.contains(EntryRef.of(entry))
                    && (selection.isDeliverable(entry, past)
                        || selection.voidOf(entry).isPresent()),
            this::reportOverrun);
    // The search may have used up the time, so sending its result gets a new deadline.
    deadline = parts.time().getAsLong() + MAX_MICROS;
    if (stale.behind()) {
      reportMissingWrites(parts.writer().state().version());
    }
    boolean more =
        !sendInBatches(
                stale.entries().stream().map(entry -> new Item(entry, 0, false, true)).toList())
            || stale.more();
    caughtUp = !more && !stale.behind();
    return more;
  }

  /** Whether the target has got all the entries that it needed again. */
  boolean hasCaughtUp() {
    return caughtUp;
  }

  /** Returns false if it has stopped early. */
  private boolean sendInBatches(List<Item> items) throws TargetException {
    for (int from = 0; from < items.size(); ) {
      // While a failure is isolated, one entry goes first, so a dead target gets only one request.
      int to =
          Math.min(items.size(), from + (isolatingFailure && delivered == 0 ? 1 : target.batch()));
      if (!send(items.subList(from, to))) {
        return false;
      }
      from = to;
    }
    return true;
  }

  /** Rewinds the sink to its earliest start, because its table has lost rows from back then. */
  void refill() {
    new EarlierEpochs(parts, group, notes.rewinds()).refill();
  }

  private PollService.Result read(VersionVector start, List<EntryRef> replay) {
    PollService.Request request =
        new PollService.Request(
            parts.self(), null, new TreeMap<>(Map.of(0, start)), replay, PAGE, Duration.ZERO);
    PollService polls = target.choosesCopies() ? parts.polls().withEveryCopy() : parts.polls();
    return polls
        .withCorrections(target.corrections() != Target.Corrections.SKIPPED)
        .open(() -> group, request, parts.time())
        .read();
  }

  /**
   * Whether entries beyond the cursor have expired in this epoch, as under a hard retention limit.
   * Call it after reading the page, so that it sees expiries during the read.
   */
  private boolean hasUndeliveredExpired(VersionVector start) {
    return new Replay(parts, group)
        .hasExpired(start, group.definition().from(), group.cell().began());
  }

  /** Halves what fails until one entry remains. Returns false if it has stopped early. */
  private boolean send(List<Item> items) throws TargetException {
    if (!shouldSend.getAsBoolean() || (progressed && parts.time().getAsLong() > deadline)) {
      return false;
    }
    Target.Past past = new Target.Past(moved, parts.views().removals().erasures());
    List<Message> messages = new ArrayList<>();
    Map<Origin, Long> ends = new HashMap<>();
    for (Item item : items) {
      Entry entry = item.entry();
      Absence absence = entry.absence();
      if (absence != null) {
        overrunToReport |=
            absence.cause() == Absence.Cause.LOST
                || (item.replay() && absence.cause() == Absence.Cause.EXPIRED);
      }
      if (selection.isDeliverable(entry, past)) {
        messages.add(selection.of(item));
      } else {
        selection.voidOf(entry).ifPresent(messages::add);
      }
      if (!item.replay()) {
        ends.put(entry.origin(), entry.version());
      }
    }
    VersionVector next = cursor.merge(VersionVector.of(ends));
    boolean setAside =
        messages.stream().anyMatch(one -> EntryRef.of(one.entry()).equals(notes.aside()));
    Entry first = items.get(0).entry();
    if (items.size() == 1 && messages.size() == 1) {
      blocker = new SinkStatus.Blocker(EntryRef.of(first), first.stream(), first.sequence());
    }
    try {
      // An entry that an administrator has set aside is isolated and parked like a refused one.
      if (setAside) {
        throw new TargetException(
            TargetException.Kind.REFUSED,
            "Set aside by an administrator"
                + (notes.failure() == null ? "" : ". " + notes.failure().message()));
      }
      advance(messages, next, past);
    } catch (TargetException e) {
      // An outage without a Retry-After may come from one entry, as if it crashes the receiver.
      boolean suspect =
          isolatingFailure
              && items.size() > 1
              && e.kind() == TargetException.Kind.OUTAGE
              && e.retryAfter().isZero();
      if (e.kind() != TargetException.Kind.REFUSED && !suspect) {
        throw e;
      }
      if (items.size() > 1) {
        int half = items.size() / 2;
        return send(items.subList(0, half)) && send(items.subList(half, items.size()));
      }
      // An entry that fails its replay is parked already, and stays so.
      if (!parks && !setAside && !refs(partition.latest().parked()).contains(EntryRef.of(first))) {
        throw TargetException.outage(
            e.summary()
                + ". The sink waits at this entry. To go on without it, park it, or define the sink with \"park\": true",
            e);
      }
      progress.park(EntryRef.of(first), e.getMessage(), notes.aside());
      target.parked(EntryRef.of(first));
      passParked(first, next, past);
    }
    blocker = null;
    if (!partition.toReplay().isEmpty()) {
      // The group ignores those that were not requested, or have failed again.
      items.forEach(item -> replayed.add(ref(item)));
    }
    return true;
  }

  /** Moves the cursor past a parked entry. A parked correction still tries to void its event. */
  private void passParked(Entry entry, VersionVector next, Target.Past past)
      throws TargetException {
    Message voiding =
        selection
            .voidOf(entry)
            .filter(one -> !EntryRef.of(entry).equals(notes.aside()))
            .orElse(null);
    if (voiding != null) {
      try {
        advance(List.of(voiding), next, past);
        return;
      } catch (TargetException e) {
        // The table may also refuse to delete the event's row.
        if (e.kind() != TargetException.Kind.REFUSED) {
          throw e;
        }
      }
    }
    advance(List.of(), next, past);
  }

  private void advance(List<Message> messages, VersionVector next, Target.Past past)
      throws TargetException {
    if (overrunToReport) {
      // Before the cursor passes the entries, so that no crash can hide it.
      reportOverrun();
      overrunToReport = false;
    }
    target.send(messages, next, past);
    cursor = next;
    progressed = true;
    delivered += (int) messages.stream().filter(one -> !one.voidsOnly()).count();
  }

  private void reportOverrun() {
    parts.commit(batch -> Notes.overrun(batch, sink));
  }

  private static EntryRef ref(Item item) {
    return EntryRef.of(item.entry());
  }

  private static Set<EntryRef> refs(List<FailedEntry> entries) {
    return entries.stream().map(FailedEntry::ref).collect(Collectors.toCollection(TreeSet::new));
  }
}
