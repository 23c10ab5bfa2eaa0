package io.parley.client;

import io.parley.client.internal.group.Lease;
import io.parley.client.internal.group.MemberCalls;
import io.parley.client.internal.group.MemberCalls.Item;
import io.parley.client.internal.group.ProcessorEvents;
import io.parley.client.internal.group.ProcessorOptions;
import io.parley.client.internal.group.Retries;
import io.parley.client.internal.group.StoredPartition;
import io.parley.client.internal.group.StoredPartition.Parked;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A partition's cursor, states and parked entries, which a checkpoint stores as one unit. If the
 * handler fails, the partition <b>waits</b> and tries the entry again. In a group that asks for it,
 * the entry is <b>parked</b> after some tries, and an administrator can then have it
 * <b>replayed</b> or discarded. For one thread.
 *
 * <p>Entries arrive in <b>pages</b>, and a cursor exists only for the end of a page. So the three
 * parts agree only between pages, and a page is finished or undone before a checkpoint. That is why
 * each entry affects the states exactly once.
 *
 * <p>The list of parked entries has a limit. A page that would exceed it is undone, and polled
 * again in smaller pages, so that a checkpoint can show the full list. The partition then takes
 * only replays until the list has room.
 */
final class PartitionUnit {
  static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

  /**
   * Limits how many checkpoint intervals an idle partition waits. Its cursor still moves, because
   * the renewals of leases are writes too, but storing that is not urgent.
   */
  private static final int MAX_IDLE_INTERVALS = 16;

  /** The least first pause of a partition that waits, which would otherwise spin without end. */
  private static final Duration MIN_WAIT = Duration.ofMillis(10);

  /** How often a partition that waits tells the log and the node of it. */
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(30);

  private final ProcessorOptions options;
  private final ProcessorEvents events;
  private final String epoch;
  private final int maxParked;
  private final PartitionStates states;
  private final Map<String, Parked> parked = new LinkedHashMap<>();

  /** The end of the last finished page, from which the next poll continues. */
  private String cursor;

  private final Queue<Item> replays = new ArrayDeque<>();
  private final Queue<Item> page = new ArrayDeque<>();

  /** Entries that the current page has parked. They join {@link #parked} when it is finished. */
  private final List<Parked> parkedInPage = new ArrayList<>();

  /** Parked entries that this page has corrected. They leave the list when it is finished. */
  private final Set<String> correctedInPage = new HashSet<>();

  private String pageEnd;
  private int pageSize;

  /** How often the handler has failed on the first entry of {@link #page}. */
  private int tries;

  private long retryAt = System.nanoTime();

  /** When the latest poll was sent that found no further page. */
  private OptionalLong drainedAt = OptionalLong.empty();

  /** How many more entries are polled in pages too small to overflow the parked list. */
  private int smallPageEntries;

  private @Nullable ProcessorException full;

  /** The handler's last failure on the first entry of {@link #page}, if the partition waits. */
  private @Nullable ProcessorException waiting;

  /** The failure that the node should hear of next. */
  private @Nullable Parked unreported;

  private long nextReport = System.nanoTime();

  private String storedCursor;
  private long storedAt = System.nanoTime();
  private int idleIntervals = 1;

  /** Whether the states or the parked list may differ from the latest checkpoint's. */
  private boolean changed;

  /** Whether the next checkpoint is due at once. */
  private boolean urgent;

  PartitionUnit(StoredPartition stored, ProcessorOptions options, ProcessorEvents events) {
    this.options = options;
    this.events = events;
    this.epoch = stored.epoch();
    this.maxParked = stored.maxParked();
    this.states = new PartitionStates(stored, options);
    this.cursor = stored.cursor();
    this.pageEnd = cursor;
    this.storedCursor = cursor;
    stored.parked().forEach(one -> parked.put(one.ref(), one));
    // The latest checkpoint must be replaced even without new entries if it was unusable, or if one
    // of its states has now been dropped or migrated.
    this.changed =
        !stored.restore().skipped().isEmpty()
            || stored.states().values().stream()
                .anyMatch(
                    ref -> {
                      State<?> declared = options.states().get(ref.name());
                      return declared == null || declared.format() != ref.format();
                    });
  }

  int number() {
    return states.number();
  }

  String cursor() {
    return cursor;
  }

  boolean isBetweenPages() {
    return page.isEmpty() && replays.isEmpty();
  }

  /** When the next entry may be handled, by {@link System#nanoTime}. */
  long retryAt() {
    return retryAt;
  }

  /** Returns the failure that says that the parked list is full, or null if it has room. */
  @Nullable ProcessorException full() {
    return full;
  }

  @Nullable ProcessorException waiting() {
    return waiting;
  }

  /** Returns a failure to report, only once. */
  @Nullable Parked takeUnreported() {
    Parked failure = unreported;
    unreported = null;
    return failure;
  }

  boolean wantsPage(Lease lease) {
    return isBetweenPages() && (full == null || !toReplay(lease).isEmpty());
  }

  int maxPage() {
    return smallPageEntries > 0 ? Math.max(1, maxParked - parked.size()) : Integer.MAX_VALUE;
  }

  /**
   * Whether it has handled all that the node had at this time: a poll that was sent later has found
   * no further page. A partition with a full parked list can do no more, so it counts too.
   */
  boolean hasCaughtUp(long time, Lease lease) {
    return isBetweenPages()
        && toReplay(lease).isEmpty()
        && (full != null || drainedAt.orElse(time) - time > 0);
  }

  List<String> toReplay(Lease lease) {
    return requested(lease.replay());
  }

  /**
   * Returns the parked entries to which these requests still apply. A request has the entry's
   * number of tries at the time, so it is spent once the entry has failed again or left the list.
   */
  private List<String> requested(Map<String, Integer> requests) {
    return requests.isEmpty()
        ? List.of()
        : parked.values().stream()
            .filter(one -> one.tries() <= requests.getOrDefault(one.ref(), 0))
            .map(Parked::ref)
            .toList();
  }

  void discard(Lease lease) {
    requested(lease.discard()).forEach(this::unpark);
  }

  private void unpark(String ref) {
    parked.remove(ref);
    parkedChanged();
    if (parked.size() < maxParked) {
      full = null;
    }
  }

  /** Makes a checkpoint due at once, because administrators see the parked list only there. */
  private void parkedChanged() {
    changed = true;
    urgent = true;
  }

  /** Takes the response to a poll from its cursor, which was sent at this time. */
  void accept(MemberCalls.Page response, long sentAt, Lease lease) {
    boolean wasFull = full != null;
    Set<String> wanted = new HashSet<>(toReplay(lease));
    for (Item item : response.items().getOrDefault(number(), List.of())) {
      if (item.replay()) {
        if (wanted.remove(item.ref())) {
          replays.add(item);
        }
      } else if (!wasFull && !parked.containsKey(item.ref())) {
        page.add(item);
      }
    }
    // A replay that the node has settled without sending the entry is no longer in the log.
    wanted.stream().filter(response.replayed()::contains).forEach(this::unpark);
    if (!wasFull) {
      pageEnd = response.cursors().text(Integer.toString(number()));
      pageSize = page.size();
      if (!response.more()) {
        drainedAt = OptionalLong.of(sentAt);
      }
      if (page.isEmpty()) {
        cursor = pageEnd;
      }
    }
  }

  /**
   * Makes one attempt at the next entry. An unchecked exception means that the unit is unusable.
   *
   * @param stopping whether a failure may be due to a shutdown, so that it must not count
   */
  void handleNext(Lease lease, BooleanSupplier stopping) throws InterruptedException {
    Item item = replays.isEmpty() ? page.element() : replays.remove();
    if (item.replay() && !toReplay(lease).contains(item.ref())) {
      return;
    }
    Throwable failure = handle(item);
    if (failure != null) {
      PartitionStates.rethrowUnlessCausedByEntry(failure);
      if (stopping.getAsBoolean()) {
        undoPage();
        return;
      }
    }
    states.requireWithinLimit();
    if (item.replay()) {
      replayed(item, failure, lease);
    } else if (failure == null) {
      advance();
    } else if (!lease.parks()) {
      waitAt(item, failure);
    } else if (++tries < lease.maxTries()) {
      retryAt = System.nanoTime() + Retries.backoffNanos(options.backoff(), tries, MAX_BACKOFF);
    } else {
      park(item, failure);
    }
  }

  private void waitAt(Item item, Throwable failure) {
    Duration first = options.backoff().compareTo(MIN_WAIT) < 0 ? MIN_WAIT : options.backoff();
    retryAt = System.nanoTime() + Retries.backoffNanos(first, ++tries, MAX_BACKOFF);
    waiting =
        new ProcessorException(
            options.group(),
            number(),
            "It waits at entry %s/%s, whose try %d has failed with %s. To park such entries and go on, set maxTries"
                .formatted(
                    item.entry().id().origin(), item.entry().id().sequence(), tries, failure),
            failure);
    if (System.nanoTime() - nextReport >= 0) {
      nextReport = System.nanoTime() + REPORT_INTERVAL.toNanos();
      events.waits(waiting);
      // The node books a failure to the entry's own partition, which a change may not have.
      unreported = item.json().has("changes") ? null : Parked.after(failure, item.ref(), tries);
    }
  }

  /** Returns the handler's failure. All changes of one entry succeed or fail together. */
  private @Nullable Throwable handle(Item item) {
    if (events.skips(item.entry()) && !item.json().has("changes")) {
      return null;
    }
    Processor.ChangeHandler handler = options.changeHandler();
    if (handler == null) {
      return states.handle(Objects.requireNonNull(options.handler()), item.entry());
    }
    Set<String> corrected = new HashSet<>();
    List<EventChange> changes =
        EventChange.in(
            item.json(),
            // A parked entry's value was never added, so its correction must not take it back. The
            // test also collects such entries.
            ref -> isParked(ref) && corrected.add(ref),
            warning -> events.warn(warning, null));
    Throwable failure =
        states.handle(
            (entry, partition) -> {
              for (EventChange change : changes) {
                handler.handle(change, partition);
              }
            },
            item.entry());
    if (failure == null) {
      corrected.forEach(item.replay() ? this::unpark : correctedInPage::add);
    }
    return failure;
  }

  private boolean isParked(String ref) {
    return parked.containsKey(ref) || parkedInPage.stream().anyMatch(one -> one.ref().equals(ref));
  }

  /** Replays come before the page and leave the cursor alone, so undoing the page keeps them. */
  private void replayed(Item item, @Nullable Throwable failure, Lease lease) {
    states.commitPage();
    if (failure == null) {
      unpark(item.ref());
    } else {
      parked.put(
          item.ref(),
          // One try more than the request names marks the request as spent; see requested().
          Parked.after(failure, item.ref(), lease.replay().getOrDefault(item.ref(), 0) + 1));
      parkedChanged();
      events.parked(item, failure);
    }
  }

  private void park(Item item, Throwable failure) {
    if (parked.size() + parkedInPage.size() < maxParked) {
      parkedInPage.add(Parked.after(failure, item.ref(), tries));
      advance();
      events.parked(item, failure);
      return;
    }
    // The list has no room. If this page has filled it, the entries before the failed one are
    // polled again in small pages, which can be finished and so bring the full list into a
    // checkpoint. If it was full before this page, the partition stops until it has room.
    smallPageEntries = parkedInPage.isEmpty() ? 0 : pageSize - page.size();
    undoPage();
    if (smallPageEntries == 0) {
      full =
          new ProcessorException(
              options.group(),
              number(),
              "Stopped at the limit of " + maxParked + " parked entries; replay or discard some",
              failure);
      events.failed(full);
    }
  }

  private void advance() {
    page.remove();
    // The group's status shows the wait until the next checkpoint.
    urgent |= waiting != null;
    waiting = null;
    tries = 0;
    smallPageEntries = Math.max(0, smallPageEntries - 1);
    if (page.isEmpty()) {
      states.commitPage();
      cursor = pageEnd;
      changed = true;
      for (Parked one : parkedInPage) {
        parked.put(one.ref(), one);
        parkedChanged();
      }
      parkedInPage.clear();
      correctedInPage.forEach(this::unpark);
      correctedInPage.clear();
    }
  }

  /** Undoes the effects of the current page, which the next poll then returns again. */
  void undoPage() {
    states.undoPage();
    replays.clear();
    page.clear();
    parkedInPage.clear();
    correctedInPage.clear();
    waiting = null;
    tries = 0;
    retryAt = System.nanoTime();
    drainedAt = OptionalLong.empty();
  }

  /** Whether entries would be handled again if the partition were dropped without a checkpoint. */
  boolean hasChanged() {
    return changed;
  }

  /** Whether a checkpoint would store anything new, if only the cursor. */
  boolean hasMoved() {
    return changed || !cursor.equals(storedCursor);
  }

  void requestCheckpoint() {
    urgent = hasMoved() || !isBetweenPages();
  }

  /** When the next checkpoint is due if it has moved, by {@link System#nanoTime}. */
  long checkpointAt() {
    return storedAt
        + (urgent ? 0 : options.checkpointInterval().toNanos() * (changed ? 1 : idleIntervals));
  }

  /**
   * Stores a checkpoint, and returns the id of the latest one. Call it only between pages. If the
   * node lacks the bytes that the changes build on, the states are uploaded whole.
   */
  String checkpoint(MemberCalls calls, String previousId) throws InterruptedException {
    long start = System.nanoTime();
    String id;
    try {
      id = store(calls, false, start);
    } catch (RefusedException e) {
      if (!MemberCalls.is(e, MemberCalls.STATE_MISSING)) {
        throw e;
      }
      id = store(calls, true, start);
    }
    states.markStored();
    // The same id means that the node has made no new checkpoint, so the next try waits longer.
    idleIntervals = id.equals(previousId) ? Math.min(MAX_IDLE_INTERVALS, idleIntervals * 4) : 1;
    storedCursor = cursor;
    storedAt = System.nanoTime();
    changed = false;
    urgent = false;
    return id;
  }

  private String store(MemberCalls calls, boolean whole, long start) throws InterruptedException {
    List<StoredPartition.Ref> refs = states.upload(calls, whole);
    return calls.checkpoint(
        number(),
        epoch,
        cursor,
        refs,
        parked.values(),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
  }
}
