package io.parley.client;

import io.parley.client.internal.HostServer;
import io.parley.client.internal.call.LogFilter;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.group.ConsumerStops;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives an application the entries of a {@link LogView}. Each entry comes after all entries that
 * its writer had seen. If a node is down or behind the cursor, the consumer continues at another.
 * It skips erased entries. Only one thread may call {@link #run}.
 *
 * <p>Rather than give wrong results, it ends at a correction that it does not follow, and if
 * entries have expired before it has read them. See {@link #skipCorrections} and {@link
 * #skipExpired}. A new consumer begins with the entries that have not expired.
 *
 * @since 1.0.0
 */
public final class LogConsumer implements Runnable, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(LogConsumer.class.getName());

  private static final int PAGE = 500;
  private static final long PAUSE_MILLIS = 100;

  /** How often a cursor is stored that has only passed skipped entries. */
  private static final Duration STORE_INTERVAL = Duration.ofSeconds(5);

  /**
   * The application's work.
   *
   * @since 1.0.0
   */
  @FunctionalInterface
  public interface Handler {
    /** Takes the next entries, one or more; they come again if it throws. */
    void handle(List<Entry> entries);
  }

  private final LogView log;
  private final CursorStore cursors;
  private final @Nullable Handler handler;
  private final @Nullable Consumer<List<EventChange>> changeHandler;
  private final @Nullable ConsumerClaim claim;
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * The cursor that {@link #lag} measures from, which may be ahead of the stored one. It is null
   * until the consumer runs.
   */
  private volatile @Nullable String reached;

  private volatile @Nullable RuntimeException failure;

  /** Where to begin if the store has no cursor; see {@link #fromNow}. Empty for the beginning. */
  private volatile String start = "";

  private volatile boolean includesAbsent;
  private volatile boolean skipsCorrections;
  private volatile boolean skipsExpired;

  private record Page(List<JsonObject> entries, String next, boolean more) {}

  /** Creates a consumer. Exactly one of the two handlers must be null. */
  LogConsumer(
      LogView log,
      CursorStore cursors,
      @Nullable Handler handler,
      @Nullable Consumer<List<EventChange>> changeHandler) {
    this.changeHandler = changeHandler;
    this.log = log;
    this.cursors = cursors;
    this.handler = handler;
    this.claim =
        cursors instanceof DatabaseCursors stored
            ? new ConsumerClaim(log, stored.consumer(), stored::mark)
            : null;
  }

  /**
   * Makes this consumer skip the entries that a node has at this call, and returns it. That applies
   * only while its store has no cursor, so a restart loses nothing. Call it before {@link #run}.
   *
   * @throws ParleyException if no node reports the end of its log
   */
  public LogConsumer fromNow() {
    start = log.end();
    return this;
  }

  /**
   * Makes the handler also get entries that have an {@link Entry#absence}, and returns this
   * consumer. It then ends at expired entries only if they were cut from the log.
   */
  public LogConsumer includeAbsent() {
    includesAbsent = true;
    return this;
  }

  /**
   * Makes this consumer leave out corrections, so that it keeps the original values, and returns
   * it. By default it ends at one, unless it is a {@link LogView#changeConsumer}.
   *
   * @since 2.0.0
   */
  public LogConsumer skipCorrections() {
    skipsCorrections = true;
    return this;
  }

  /**
   * Makes this consumer log a warning and go on if unread entries have expired or were lost, and
   * returns it. By default, {@link #run} throws {@link CursorExpiredException}.
   *
   * @since 2.0.0
   */
  public LogConsumer skipExpired() {
    skipsExpired = true;
    return this;
  }

  /**
   * The same as {@link #skipExpired}.
   *
   * @deprecated Use {@link #skipExpired}.
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The client depends on no annotations of Error Prone.
  public LogConsumer continueAtCut() {
    return skipExpired();
  }

  /**
   * Consumes until it or its {@link Parley} is closed, or its thread is interrupted. It also ends
   * if the handler or the store throws, or if a node refuses it, for example for an outdated
   * password. The cursor is then before the entries that were not handled, and the consumer can run
   * again.
   */
  @Override
  public void run() {
    try {
      consume();
    } catch (RuntimeException e) {
      failure = e;
      // Log it here, because an executor may swallow the exception.
      LOG.log(System.Logger.Level.ERROR, "A consumer of the log has ended", e);
      throw e;
    }
  }

  private String firstCursor() {
    String stored = cursors.load();
    if (!stored.isEmpty() || start.isEmpty()) {
      return stored;
    }
    try {
      // Stored at once, or a restart before the first entry would move the start.
      cursors.advance(start, () -> {});
      return start;
    } catch (CursorStore.OvertakenException e) {
      return firstCursor();
    }
  }

  /**
   * Polls the feed, and stores each page's cursor together with the handler's work. If the filter
   * has left a page empty, its cursor is stored only now and then, which saves transactions.
   */
  private void consume() {
    String cursor = firstCursor();
    String stored = cursor;
    long nextStore = System.nanoTime();
    while (goesOn()) {
      reached = cursor;
      Page page;
      try {
        page = read(cursor);
      } catch (UnavailableException e) {
        // No node answered within the timeout. Retry without limit.
        if (goesOn()) {
          failure = e;
          LOG.log(HostServer.retryLevel(), "A consumer of the log waits: {0}", e.getMessage());
        }
        continue;
      }
      if (claim != null && goesOn()) {
        claim.checkIfDue();
      }
      if (!goesOn()) {
        return;
      }
      // An empty page has passed over entries if its cursor has moved, and either a filter is set
      // or the node has more. An idle consumer of the whole log stores nothing.
      boolean skipped =
          !page.next().equals(stored) && (page.more() || !log.filter.equals(LogFilter.ALL));
      if (!skipsExpired) {
        page.entries().forEach(ConsumerStops::requireOldValue);
      }
      if (!page.entries().isEmpty() || (skipped && System.nanoTime() - nextStore >= 0)) {
        nextStore = System.nanoTime() + STORE_INTERVAL.toNanos();
        try {
          cursors.advance(page.next(), () -> handle(page.entries()));
          stored = page.next();
        } catch (CursorStore.OvertakenException e) {
          cursor = cursors.load();
          stored = cursor;
          continue;
        }
      }
      cursor = page.next();
      reached = cursor;
      failure = null;
      if (!page.more() && isClosedSoon()) {
        return;
      }
    }
  }

  private Page read(String cursor) {
    try {
      LogView view = skipsCorrections ? log.skipCorrections() : log;
      JsonObject page = Outcome.of(view.feed(cursor, PAGE, changeHandler != null, includesAbsent));
      return new Page(
          page.objects("items", Function.identity()), page.text("next"), page.isTrue("more"));
    } catch (CursorExpiredException e) {
      if (!skipsExpired) {
        throw ConsumerStops.reworded(e);
      }
      warn("skips entries that have expired or were lost before it has read them");
      return new Page(List.of(), e.first(), true);
    } catch (RefusedException e) {
      throw ConsumerStops.reworded(e);
    }
  }

  private void handle(List<JsonObject> items) {
    if (changeHandler != null) {
      List<EventChange> changes =
          items.stream()
              // An item without a payload may still take back an earlier value.
              .filter(item -> isWanted(Entry.from(item)) || item.has("changes"))
              .flatMap(item -> EventChange.in(item, ref -> false, LogConsumer::warn).stream())
              .toList();
      if (!changes.isEmpty()) {
        changeHandler.accept(changes);
      }
      return;
    }
    List<Entry> wanted = items.stream().map(Entry::from).filter(this::isWanted).toList();
    if (!wanted.isEmpty()) {
      Objects.requireNonNull(handler).handle(wanted);
    }
  }

  private boolean isWanted(Entry entry) {
    return includesAbsent || entry.hasPayload();
  }

  private static void warn(String warning) {
    LOG.log(System.Logger.Level.WARNING, "A consumer of the log " + warning);
  }

  /**
   * Says why it has ended or waits. Empty if its last poll has succeeded. Any thread may call it.
   *
   * @since 1.1.0
   */
  public List<String> problems() {
    return Stream.ofNullable(failure).map(Throwable::toString).toList();
  }

  /**
   * Returns a warning if a consumer of the same name and entries has kept its {@link
   * DatabaseCursors} in another database, so that both handle every entry. It also warns if the
   * user lacks the rights to check that. The warnings are logged too, and stop nothing. Any thread
   * may call it.
   *
   * @since 1.2.0
   */
  public List<String> warnings() {
    return claim == null ? List.of() : claim.warnings();
  }

  /**
   * Asks a node how far this consumer is behind. Any thread may call it, also while the handler
   * works.
   */
  public Lag lag() {
    String cursor = reached;
    if (cursor == null) {
      cursor = cursors.load();
    }
    try {
      return log.lag(cursor.isEmpty() ? start : cursor);
    } catch (CursorExpiredException e) {
      if (!skipsExpired) {
        throw e;
      }
      return log.lag(e.first());
    }
  }

  /**
   * As {@link #lag}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Lag> lagAsync() {
    return Threads.inBackground(this::lag);
  }

  private boolean goesOn() {
    return closed.getCount() > 0 && !log.isClosed() && !Thread.currentThread().isInterrupted();
  }

  /** Waits for the next poll. Returns whether the consumer was closed meanwhile. */
  private boolean isClosedSoon() {
    try {
      return closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  /** Stops the consumer after the entries it is handling. Returns at once. */
  @Override
  public void close() {
    closed.countDown();
  }
}
