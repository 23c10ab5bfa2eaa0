package io.parley.node.group;

import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.node.group.PollService.Assignment;
import io.parley.node.group.PollService.Item;
import io.parley.node.group.PollService.Request;
import io.parley.node.group.PollService.Result;
import io.parley.node.state.ConsumerChoices;
import io.parley.replica.ReplicaState;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One long poll of a group's member. If the first {@link #read} finds nothing, the caller may wait
 * until {@link #hasEntries} or {@link #isReassigned} is true, and then read again. Those two checks
 * keep their place in the log, and cost no query unless something was committed. Thread-safe.
 */
public final class Poll {
  /** Shorter than the idle timeouts of proxies, which begin at 30 s. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(25);

  private final PollService service;
  private final Request request;
  private final ConsumerChoices choices;
  private final LongSupplier time;
  private final Supplier<Group> groups;

  /** The member's partitions when the poll began. It is null for a poll that does not wait. */
  private final @Nullable Assignment assignment;

  /** The group as it was when the poll began. */
  private final Group opened;

  private PollStart start;

  /** There is nothing to deliver between the start and these cursors. */
  private SortedMap<Integer, VersionVector> reached;

  private boolean wasRead;

  /** Whether the last scan found nothing to deliver, and nothing more to read. */
  private boolean idle;

  /** The number of entries in the log at the last check for new ones. */
  private long entriesChecked;

  /** The replica's state when the group was last read. */
  private ReplicaState groupChecked;

  private long nextExpiry;

  Poll(
      PollService service,
      Request request,
      ConsumerChoices choices,
      LongSupplier time,
      Supplier<Group> groups) {
    this.service = service;
    this.request = request;
    this.choices = choices;
    this.time = time;
    this.groups = groups;
    // Taken before the cells are read, so that the checks miss no commit.
    this.groupChecked = service.state();
    this.entriesChecked = groupChecked.entries();
    Group group = groups.get();
    this.opened = group;
    this.assignment =
        request.maxWait().isZero() ? null : service.assignment(group, request.member());
    this.nextExpiry = nextExpiry(group);
    this.start = PollStart.of(group, request);
    this.reached = start.cursors();
  }

  /**
   * Reads a page. From the second time on, it checks the group again.
   *
   * @throws ConsumerChoices.Stopped if the member has not said how to treat what comes next
   */
  public synchronized Result read() {
    if (wasRead) {
      PollStart now = PollStart.of(groups.get(), request);
      reached = now.equals(start) ? reached : now.cursors();
      start = now;
    }
    wasRead = true;
    Result page = scan(request.max());
    // Asked after the read, because a cut may happen during it.
    if (choices.stopsAtGap() && service.areCursorsOverrun(opened, start)) {
      throw ConsumerChoices.Stopped.atGap();
    }
    return beforeStop(page);
  }

  /** Reads a shorter page if need be, because only the end of a page has cursors. */
  private Result beforeStop(Result page) {
    List<Item> items = page.items();
    for (int i = 0; i < items.size(); i++) {
      Item item = items.get(i);
      if (!item.replay() && choices.stopsAt(item.entry(), opened.cell().began())) {
        if (i == 0) {
          throw ConsumerChoices.Stopped.at(item.entry());
        }
        return beforeStop(scan(i));
      }
    }
    return new Result(
        page.epoch(),
        items.stream().filter(item -> !choices.hides(item.entry())).toList(),
        page.replayed(),
        page.cursors(),
        page.more(),
        page.behind());
  }

  /** Whether the last {@link #read} has skipped entries that were cut, or expired during a load. */
  public synchronized boolean isOverrun() {
    return service.isOverrun(opened, start);
  }

  private Result scan(int max) {
    Result page = service.read(start, reached, max);
    if (page.items().isEmpty()) {
      reached = page.cursors();
    }
    idle = page.items().isEmpty() && page.replayed().isEmpty() && !page.more();
    return page;
  }

  /** Whether to wait instead of responding with the first page. */
  public synchronized boolean shouldWait() {
    return idle && !request.maxWait().isZero();
  }

  /** How long to wait. A member with one thread must still have time to work and to renew. */
  public synchronized Duration timeout() {
    Duration third = Duration.of(start.definition().leaseMicros() / 3, ChronoUnit.MICROS);
    return Collections.min(List.of(request.maxWait(), third, MAX_WAIT));
  }

  /** The writes that this node needs in order not to be behind. */
  public synchronized VersionVector needed() {
    return Stream.concat(
            start.cursors().values().stream(),
            start.replay().stream()
                .map(ref -> VersionVector.EMPTY.with(ref.origin(), ref.version())))
        .reduce(VersionVector.EMPTY, VersionVector::merge);
  }

  /** Whether there is now an entry for the member, or more than a page of others to pass. */
  public synchronized boolean hasEntries() {
    long entries = service.state().entries();
    if (entries == entriesChecked) {
      return false;
    }
    entriesChecked = entries;
    scan(1);
    return !idle;
  }

  /**
   * Whether the group, the member's partitions or their replay requests have changed. Throws what
   * {@link #read} would if the group or the lease has ended.
   */
  public synchronized boolean isReassigned() {
    ReplicaState state = service.state();
    // Each write takes one version. If all new versions are entries, no cell of the group changed.
    boolean onlyEntries =
        groupChecked.version().lacks(state.version()) == state.entries() - groupChecked.entries();
    if (onlyEntries && time.getAsLong() < nextExpiry) {
      return false;
    }
    groupChecked = state;
    Group group = groups.get();
    nextExpiry = nextExpiry(group);
    return !service.assignment(group, request.member()).equals(assignment);
  }

  /** When the first lease ends, which changes the assignment without any commit. */
  private static long nextExpiry(Group group) {
    return group.members().stream().mapToLong(group::expires).min().orElse(Long.MAX_VALUE);
  }
}
