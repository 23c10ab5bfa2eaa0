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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves any number of {@link Subscription}s from one stream of server-sent events. If the stream
 * ends or goes silent, it starts over. Unchanged values are not reported again. Thread-safe.
 *
 * <p>The stream follows the node that takes the client's calls, so that both show the same values
 * in a split. It uses another node only while that one refuses it.
 *
 * <p>A stream's query is fixed, so a new watch needs a new stream. The old one stays open until the
 * new one has begun. Streams are numbered, so that a watch can ignore late events of an old one.
 *
 * <p>A client has two instances. Callbacks get their changes through a {@link Backlog}, which holds
 * the stream up when it is full. Live maps therefore have another stream, whose reader updates them
 * itself.
 */
public final class Watches {
  /** The nodes that a stream can use. Its methods may call the application, so hold no lock. */
  public interface Source {
    /** The nodes that are up. The first takes the client's calls. */
    List<URI> choice();

    void opening(URI node);

    /** Makes the client's calls leave a node too. */
    void failedToAnswer(URI node);
  }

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
  private static final Duration CHECK = Duration.ofMillis(250);

  /** How long a stream stays away from a node that has refused it, although that node is up. */
  private static final Duration RETURN = Duration.ofSeconds(5);

  private static final long BACKLOG_CHARS = 4 << 20;

  /** How often the pause after a failure, {@link #SHORTEST_PAUSE} ms at first, may double. */
  private static final int DOUBLINGS = 6;

  private static final long SHORTEST_PAUSE = 50;

  private static final String CANNOT_OPEN = "The watches could not ask a node, and try again";

  private final Calls calls;
  private final Source nodes;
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

  /** The node of the latest stream. */
  private volatile @Nullable URI node;

  /** The nodes that have failed a stream since the last event. The next stream avoids them. */
  private final Set<URI> failed = new HashSet<>();

  /** The node that has last refused a stream, and when, by {@link System#nanoTime}. */
  private @Nullable URI refuser;

  private long refusedAt;

  private boolean openScheduled;

  private volatile boolean closed;
  private int failures;
  private volatile long streamNumber;

  /** When a whole burst is allowed again, by {@link System#nanoTime}. */
  private long burstRestored = System.nanoTime();

  private Watches(Calls calls, Source nodes, @Nullable Backlog backlog) {
    this.calls = calls;
    this.nodes = nodes;
    this.backlog = backlog;
  }

  /** Serves the application's callbacks, through a backlog. */
  public static Watches forCallbacks(Calls calls, Source nodes) {
    return new Watches(calls, nodes, new Backlog(calls.threads(), BACKLOG_CHARS));
  }

  public static Watches forLiveMaps(Calls calls, Source nodes) {
    return new Watches(calls, nodes, null);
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

  /** Whether the stream is at the node that takes the client's calls. */
  public boolean followsCalls() {
    return nodes.choice().getFirst().equals(node);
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

  private synchronized URI choose(List<URI> choice) {
    if (failed.containsAll(choice)) {
      failed.clear();
    }
    return choice.stream().filter(one -> !failed.contains(one)).findFirst().orElseThrow();
  }

  private void open() {
    URI asked;
    try {
      // Outside the lock, because this may call the application for a token.
      asked = choose(nodes.choice());
      nodes.opening(asked);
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
      node = asked;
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
    checkLater(lines);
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
        failed.clear();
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

  /** Keeps checking whether the stream has gone silent, or the calls have moved to another node. */
  private void checkLater(EventLines lines) {
    later(
        CHECK,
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
            follow(nodes.choice(), lines);
            checkLater(lines);
          }
        });
  }

  private synchronized void follow(List<URI> choice, EventLines lines) {
    URI first = choice.getFirst();
    boolean refuses = first.equals(refuser) && System.nanoTime() - refusedAt < RETURN.toNanos();
    // A stream that is being opened gets its time, unless its node has gone down.
    if (lines == stream
        && !first.equals(node)
        && !refuses
        && (lines.hasBegun() || !choice.contains(node))) {
      failed.clear();
      openLater(0);
    }
  }

  /** Schedules another stream after the current one has ended or was refused. */
  private void ended(EventLines lines, URI asked, @Nullable HttpResponse<byte[]> answer) {
    long pause;
    synchronized (this) {
      if (lines != stream) {
        return;
      }
      stream = null;
      if (!lines.hasLines()) {
        failed.add(asked);
      }
      if (!lines.hasLines() && (answer != null || lines.hasBegun())) {
        refuser = asked;
        refusedAt = System.nanoTime();
      }
      if (!onlyPrefixes
          && answer != null
          && answer.statusCode() == Calls.FORBIDDEN
          && calls.refusal(answer).isPresent()) {
        // The fault is the query's, and not the node's.
        onlyPrefixes = true;
        failed.remove(asked);
        refuser = null;
      }
      pause = nextPause();
    }
    if (answer == null && !lines.hasBegun()) {
      nodes.failedToAnswer(asked);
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
