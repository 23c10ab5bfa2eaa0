package io.parley.client;

import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.group.ConsumerStops;
import io.parley.client.internal.group.Lease;
import io.parley.client.internal.group.MemberCalls;
import io.parley.client.internal.group.ProcessorContext;
import io.parley.client.internal.group.Retries;
import io.parley.client.internal.http.Calls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Fetches pages of entries for a {@link Processor}. It keeps one long poll open for all partitions
 * that have finished their last page, and sizes the pages by the handler's speed. Only the {@link
 * ProcessorLoop} uses it.
 */
final class Poller {
  /** The size of the first page in entries, while the handler's speed is unknown. */
  private static final int FIRST_PAGE = 16;

  private static final int MAX_PAGE = 1000;

  /** The greatest factor by which the page size grows from one poll to the next. */
  private static final int MAX_GROWTH = 8;

  /** The most parked entries that one poll asks for. The others follow in later polls. */
  private static final int MAX_REPLAYS = 100;

  /**
   * After this many failures of the archive, the next node is tried, which may reach it. Changing
   * nodes abandons all open requests, so it is not done at once.
   */
  private static final int ARCHIVE_TRIES = 5;

  /** Checkpoints and hand-overs wait for the end of a page, so a slow handler gets small pages. */
  private static final Duration PAGE_TIME = Duration.ofMillis(500);

  /**
   * One request for entries.
   *
   * @param sentAt by {@link System#nanoTime}
   * @param replay the refs of the parked entries that it asks for
   * @param waits whether the node may hold the request until there is an entry
   */
  private record Poll(
      long sentAt,
      Set<PartitionUnit> units,
      List<String> replay,
      boolean waits,
      CompletableFuture<MemberCalls.Page> response) {}

  private final ProcessorContext context;
  private final Retries retries = new Retries();
  private @Nullable Poll open;

  /**
   * The last poll, if it found nothing. An equal poll is then sent no sooner than {@link
   * Calls#PAUSE} after it, so that a node which responds at once is not asked in a tight loop.
   */
  private @Nullable Poll lastEmptyPoll;

  private int archiveFailures;
  private int limit = FIRST_PAGE;

  /** How many entries were handled since the last poll was sent, in {@link #handlingNanos}. */
  private long handledEntries;

  private long handlingNanos;

  Poller(ProcessorContext context) {
    this.context = context;
  }

  void handled(int entries, long nanos) {
    handledEntries += entries;
    handlingNanos += nanos;
  }

  /**
   * Makes the next poll go out soon: it ends the pause after an empty poll, and abandons a poll
   * that the node may hold. That is safe, because a poll writes nothing.
   */
  void hurry() {
    lastEmptyPoll = null;
    if (open != null && open.waits()) {
      open = null;
    }
  }

  /**
   * Sends a poll for these partitions, unless an equal one is open or a pause is not over.
   *
   * @param mayWait whether the node may hold the poll until there is an entry
   */
  void send(Lease lease, Set<PartitionUnit> units, boolean mayWait) {
    List<String> replay =
        units.stream().flatMap(unit -> unit.toReplay(lease).stream()).limit(MAX_REPLAYS).toList();
    Poll last = open == null ? lastEmptyPoll : open;
    if (last != null && !(last.units().equals(units) && last.replay().equals(replay))) {
      hurry();
    }
    if (open != null
        || units.isEmpty()
        || !context.wakeup().isDue(retries.next())
        || (lastEmptyPoll != null
            && !context.wakeup().isDue(lastEmptyPoll.sentAt() + Calls.PAUSE.toNanos()))) {
      return;
    }
    adaptLimit();
    int max = units.stream().mapToInt(PartitionUnit::maxPage).reduce(limit, Math::min);
    Map<Integer, String> cursors =
        units.stream().collect(Collectors.toMap(PartitionUnit::number, PartitionUnit::cursor));
    boolean waits = mayWait && !retries.isFailing();
    open =
        new Poll(
            System.nanoTime(),
            units,
            replay,
            waits,
            context.signalling(context.calls().poll(lease.epoch(), cursors, replay, max, waits)));
  }

  /** Sets the page size to the number of entries that the handler manages in {@link #PAGE_TIME}. */
  private void adaptLimit() {
    if (handledEntries > 0) {
      long fitting = PAGE_TIME.toNanos() / Math.max(1, handlingNanos / handledEntries);
      limit = (int) Math.max(1, Math.min(fitting, Math.min(MAX_PAGE, limit * MAX_GROWTH)));
    }
    handledEntries = 0;
    handlingNanos = 0;
  }

  /**
   * Gives a response that has arrived to those of these units that it was sent for.
   *
   * @return the units to restore from their checkpoints, because the node has lacked writes that
   *     their cursors cover for too long; see {@link Retries#staysBehind}
   */
  Set<PartitionUnit> receive(Lease lease, Set<PartitionUnit> units) throws InterruptedException {
    Poll poll = open;
    if (poll == null || !poll.response().isDone()) {
      return Set.of();
    }
    open = null;
    try {
      MemberCalls.Page page = Outcome.await(poll.response());
      retries.reset();
      archiveFailures = 0;
      if (page.overrun()) {
        // A handler that takes absent entries gets none for those that were cut.
        if (context.options().includesAbsent() && !context.options().skipsExpired()) {
          throw ConsumerStops.expired();
        }
        context.events().warn("continues at the cut; retention dropped unhandled entries", null);
      }
      if (!context.options().skipsExpired()) {
        page.items().values().stream()
            .flatMap(List::stream)
            .forEach(item -> ConsumerStops.requireOldValue(item.json()));
      }
      lastEmptyPoll = page.items().isEmpty() && !page.more() ? poll : null;
      if (lastEmptyPoll != null && poll.waits()) {
        // A node also ends the wait early when it has news for this member, which only a renewal of
        // the lease brings. An empty response may mean that.
        context.membership().renewNow();
      }
      units.stream()
          .filter(poll.units()::contains)
          .forEach(unit -> unit.accept(page, poll.sentAt(), lease));
    } catch (ParleyException e) {
      if (!context.retries(e, retries)) {
        throw e;
      }
      if (MemberCalls.is(e, MemberCalls.ARCHIVE_UNAVAILABLE)
          && ++archiveFailures % ARCHIVE_TRIES == 0) {
        context.calls().tryNextNode(e);
      }
      if (retries.staysBehind()) {
        retries.reset();
        return poll.units();
      }
    }
    return Set.of();
  }
}
