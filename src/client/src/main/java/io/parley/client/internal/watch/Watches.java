package io.parley.client.internal.watch;

import io.parley.client.RefusedException;
import io.parley.client.internal.HostServer;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.watch.Subscription.Signal;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves any number of {@link Subscription}s from one stream of server-sent events. If the stream
 * ends or goes silent, it starts over at another node. Unchanged values are not reported again.
 * Thread-safe.
 *
 * <p>A stream's query is fixed, so a new watch needs a new stream. The old one stays open until the
 * new one has begun. Streams are numbered, so that a watch can ignore late events of an old one.
 *
 * <p>A client has two instances. Callbacks get their changes through a {@link Backlog}, which holds
 * the stream up when it is full. Live maps therefore have another stream, whose reader updates them
 * itself.
 */
public final class Watches {
  /** Applications configure this name, so it does not follow the package. */
  static final System.Logger LOG = System.getLogger("io.parley.client.Watches");

  /**
   * New watches may replace the stream {@link #REOPEN_BURST} times at once, and then once in this
   * interval. There is a limit because a node counts an abandoned stream against the user's
   * allowance until a write to it fails.
   */
  private static final Duration REOPEN = Duration.ofSeconds(2);

  private static final int REOPEN_BURST = 8;

  /** A delay that lets watches started together share one request. */
  private static final Duration GATHER = Duration.ofMillis(5);

  /** A node answers at once, and then says something every 15 s. */
  private static final Duration FIRST_LINE = Duration.ofSeconds(5);

  private static final Duration SILENT = Duration.ofSeconds(40);
  private static final Duration SILENCE_CHECK = Duration.ofSeconds(1);
  private static final long BACKLOG_CHARS = 4 << 20;

  /** How often the pause after a failure, {@link #SHORTEST_PAUSE} ms at first, may double. */
  private static final int DOUBLINGS = 6;

  private static final long SHORTEST_PAUSE = 50;

  private static final String CANNOT_OPEN = "The watches could not ask a node, and try again";

  private final Calls calls;
  private final IntFunction<URI> node;
  private final @Nullable Backlog backlog;
  private final Map<Selector, List<Subscription>> watches = new LinkedHashMap<>();
  private final Set<Selector> prefixes = new LinkedHashSet<>();

  /** Held while listeners run, because an old and a new stream may overlap. */
  private final Object telling = new Object();

  private volatile @Nullable EventLines stream;

  /** The previous stream, which stays open until {@link #stream} has begun. */
  private @Nullable EventLines previous;

  /**
   * Whether names are requested as prefixes. It is set after a 403, because a node refuses a whole
   * stream for one name that the user may not read, but only filters a prefix.
   */
  private boolean onlyPrefixes;

  private volatile boolean cutOff;

  private boolean openScheduled;

  private volatile boolean closed;
  private int failures;
  private volatile long streamNumber;

  /** When a whole burst is allowed again, by {@link System#nanoTime}. */
  private long burstRestored = System.nanoTime();

  private Watches(Calls calls, IntFunction<URI> node, @Nullable Backlog backlog) {
    this.calls = calls;
    this.node = node;
    this.backlog = backlog;
  }

  /**
   * Serves the application's callbacks, through a backlog.
   *
   * @param node chooses a node, given the number of failures
   */
  public static Watches forCallbacks(Calls calls, IntFunction<URI> node) {
    return new Watches(calls, node, new Backlog(calls.threads(), BACKLOG_CHARS));
  }

  public static Watches forLiveMaps(Calls calls, IntFunction<URI> node) {
    return new Watches(calls, node, null);
  }

  /** Adds a {@link Subscription} that reports the selected values to {@code listener}. */
  public synchronized Subscription add(Selector selector, Subscription.Listener listener) {
    selector.requireValid();
    if (closed) {
      throw new IllegalStateException(
          "watch: this client is closed. Create a new client with Parley.at(...)");
    }
    Subscription watch = new Subscription(this, selector, streamNumber + 1, listener);
    watches.computeIfAbsent(selector, first -> new ArrayList<>()).add(watch);
    if (selector.isPrefix()) {
      prefixes.add(selector);
    }
    if (!openScheduled) {
      // This is a token bucket. Each new stream adds REOPEN to the time that the bucket needs to
      // refill, and waits for as long as that time exceeds a whole burst.
      long now = System.nanoTime();
      Duration refillTime = Duration.ofNanos(Math.max(0, burstRestored - now)).plus(REOPEN);
      burstRestored = now + refillTime.toNanos();
      openLater(
          Math.max(GATHER.toMillis(), refillTime.toMillis() - REOPEN_BURST * REOPEN.toMillis()));
    }
    return watch;
  }

  /** Takes no lock, because the readers of live maps ask. */
  boolean isOpen(long number) {
    return stream != null && number == streamNumber;
  }

  /** Whether the node has last reported that it reaches no majority of the cluster. */
  public boolean isCutOff() {
    return cutOff;
  }

  boolean isClosed() {
    return closed;
  }

  void remove(Subscription watch) {
    List<EventLines> last;
    synchronized (this) {
      List<Subscription> same = watches.get(watch.selector());
      if (same != null && same.remove(watch) && same.isEmpty()) {
        watches.remove(watch.selector());
        prefixes.remove(watch.selector());
      }
      last = watches.isEmpty() ? leave() : List.of();
    }
    last.forEach(EventLines::end);
  }

  public void close() {
    List<EventLines> last;
    synchronized (this) {
      closed = true;
      watches.clear();
      prefixes.clear();
      last = leave();
    }
    last.forEach(EventLines::end);
  }

  /** Detaches and returns the open streams. */
  private synchronized List<EventLines> leave() {
    List<EventLines> last = Stream.of(stream, previous).filter(Objects::nonNull).toList();
    stream = null;
    previous = null;
    return last;
  }

  private synchronized void openLater(long millis) {
    if (!openScheduled && !closed) {
      openScheduled = true;
      later(Duration.ofMillis(millis), this::open);
    }
  }

  /** Runs a task on the client's threads, and never in the caller, which may hold the lock. */
  private void later(Duration pause, Runnable task) {
    var _ = calls.after(pause).thenRunAsync(task, calls.threads());
  }

  private void open() {
    int failed;
    synchronized (this) {
      failed = failures;
    }
    URI asked;
    try {
      // Outside the lock, because this may call the application for a token.
      asked = node.apply(failed);
    } catch (Throwable e) {
      LOG.log(System.Logger.Level.WARNING, CANNOT_OPEN, e);
      synchronized (this) {
        openScheduled = false;
        if (!watches.isEmpty()) {
          openLater(nextPause());
        }
      }
      return;
    }
    String query;
    EventLines unbegun = null;
    EventLines lines;
    synchronized (this) {
      openScheduled = false;
      if (watches.isEmpty()) {
        return;
      }
      query =
          StreamQuery.of(
              watches.keySet().stream().map(one -> onlyPrefixes ? one.widened() : one).toList());
      long number = streamNumber + 1;
      streamNumber = number;
      WatchEvents events = new WatchEvents((signal, item) -> tell(number, signal, item), backlog);
      lines = new EventLines(() -> begun(number), (type, data) -> read(number, events, type, data));
      // If there is a previous stream still, the current one has not begun. It is ended, and the
      // previous one keeps serving the watches until the new one begins.
      if (previous == null) {
        previous = stream;
      } else {
        unbegun = stream;
      }
      stream = lines;
    }
    if (unbegun != null) {
      unbegun.end();
    }
    CompletableFuture<HttpResponse<byte[]>> answer;
    try {
      answer = calls.events(asked, "watch?" + query + "&pages=true", lines);
    } catch (Throwable e) {
      LOG.log(System.Logger.Level.WARNING, CANNOT_OPEN, e);
      answer = CompletableFuture.failedFuture(e);
    }
    lines.of(answer);
    var _ = answer.whenComplete((end, failure) -> ended(lines, asked, end));
    checkSilenceLater(lines);
  }

  /** Ends the previous stream once the new one has begun. */
  private void begun(long number) {
    EventLines last;
    synchronized (this) {
      if (number != streamNumber) {
        return;
      }
      last = previous;
      previous = null;
    }
    if (last != null) {
      last.end();
    }
  }

  private void read(long number, WatchEvents events, String type, String data) {
    JsonObject event = Json.members(data.isBlank() ? "{}" : data.strip());
    synchronized (this) {
      if (number == streamNumber) {
        failures = 0;
        // A reset does not say whether the node is cut off.
        cutOff = type.equals("reset") ? cutOff : event.isTrue("cutOff");
      }
    }
    events.read(type, event);
  }

  private void tell(long number, Signal signal, JsonObject event) {
    List<Subscription> told = new ArrayList<>();
    synchronized (this) {
      boolean forAll = signal == Signal.SYNCED || signal == Signal.RESET;
      for (Selector selector : forAll ? watches.keySet() : selecting(event)) {
        told.addAll(watches.getOrDefault(selector, List.of()));
      }
    }
    synchronized (telling) {
      told.forEach(watch -> watch.accept(number, signal, event));
    }
  }

  /** The selectors that match an item. */
  private List<Selector> selecting(JsonObject item) {
    List<Selector> matching = new ArrayList<>();
    Optional<Selector> name = Selector.of(item);
    if (name.isPresent()) {
      matching.add(name.get());
      prefixes.stream().filter(one -> one.covers(name.get())).forEach(matching::add);
    }
    return matching;
  }

  /** Checks every second whether the stream has gone silent, and ends it if so. */
  private void checkSilenceLater(EventLines lines) {
    later(
        SILENCE_CHECK,
        () -> {
          synchronized (this) {
            if (lines != stream) {
              return;
            }
          }
          Duration timeout = lines.hasBegun() ? SILENT : FIRST_LINE;
          if (lines.silence() > timeout.toNanos()) {
            lines.end();
          } else {
            checkSilenceLater(lines);
          }
        });
  }

  /** Schedules another stream after the current one has ended or was refused. */
  private void ended(EventLines lines, URI asked, @Nullable HttpResponse<byte[]> answer) {
    long pause;
    synchronized (this) {
      if (lines != stream) {
        return;
      }
      stream = null;
      onlyPrefixes |=
          answer != null
              && answer.statusCode() == Calls.FORBIDDEN
              && calls.refusal(answer).isPresent();
      pause = nextPause();
    }
    if (answer != null && answer.statusCode() != 200 && HostServer.expectsNode()) {
      LOG.log(
          System.Logger.Level.WARNING,
          "{0} shows no changes, and is asked again: {1}",
          asked,
          calls
              .refusal(answer)
              .map(RefusedException::detail)
              .orElse("status " + answer.statusCode()));
    }
    openLater(pause);
  }

  /** Counts a failure, and returns the milliseconds until the next attempt. */
  private synchronized long nextPause() {
    long longest = SHORTEST_PAUSE << Math.min(failures++, DOUBLINGS);
    return ThreadLocalRandom.current().nextLong(longest / 2, longest + 1);
  }
}
