package io.parley.api.stream;

import io.parley.access.Caller;
import io.parley.api.route.RequestContext;
import io.parley.api.server.Scheduler;
import io.parley.api.server.StreamEnds;
import io.parley.api.server.UndertowConnection;
import io.parley.api.stream.EventStream.Pace;
import io.parley.crdt.VersionVector;
import io.parley.node.CellFeed;
import io.parley.node.CommitEvents;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.CellService;
import io.parley.node.writer.Bulkhead;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The open event streams. Commits wake them, and one timer keeps them all alive. Their number is
 * limited, and they close with the application. No listener runs while there are no streams.
 * Thread-safe.
 */
@ApplicationScoped
public class EventStreams {
  /** Shorter than the idle timeouts of proxies, which begin at 30 s. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(15);

  /** How long a stream may outlive its caller's login. */
  private static final Duration CHECK_EVERY = Duration.ofSeconds(1);

  /**
   * How often watches check for changes while there are commits. At each tick, {@link
   * StreamReaders} also replaces the threads that are blocked on a client, so such clients delay
   * other streams only until then.
   */
  private static final Duration TICK = Duration.ofMillis(100);

  /**
   * The least pause between two wake-ups of the watches that take pages. With many of them it grows
   * by {@link #PAUSE_FOR_EACH} up to a tick, so that their writes cannot occupy the node.
   */
  private static final Duration PAUSE = Duration.ofMillis(10);

  private static final Duration PAUSE_FOR_EACH = Duration.ofMillis(1);

  /** Headroom for streams that were admitted concurrently and can no longer be refused. */
  private static final int HEADROOM = 64;

  /**
   * The writes needed to detect a closed connection. The client's machine rejects the first, so the
   * second fails. The third allows for network delay.
   */
  private static final int PROBES = 3;

  private static final Duration PROBE_EVERY = Duration.ofMillis(100);

  /** How long a call may wait for a slot, even if a probed stream accepts no bytes. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  /** How many calls may wait for a slot at once. Each holds a server thread. */
  private static final int MAX_WAITING = 8;

  private static final System.Logger LOG = System.getLogger(EventStreams.class.getName());

  @Inject private NodeStatus node;
  @Inject private Service<Settings> settings;

  @Inject private Service<CellService> cells;
  @Inject private Service<CellFeed> feed;
  @Inject private Service<CommitEvents> commits;

  @Inject private Scheduler scheduler;

  @Inject private StreamEnds ends;

  @Inject private StreamReaders readers;

  private final Set<EventStream> streams = new HashSet<>();

  /** What wakes streams, while there are any; closed with the last of them. */
  private List<AutoCloseable> alarms = List.of();

  private boolean closed;

  /** Whether the next tick must wake the watches whose pace is {@link Pace#CALM}. */
  private final AtomicBoolean calmDue = new AtomicBoolean();

  /** Whether a wake-up of the {@link Pace#PROMPT} watches is already scheduled or running. */
  private final AtomicBoolean promptDue = new AtomicBoolean();

  /** When the pause after the last prompt wake-up ends, by {@link System#nanoTime}. */
  private volatile long pauseEnd = System.nanoTime();

  private final Semaphore probingCalls = new Semaphore(MAX_WAITING);

  /**
   * Fails if the total or per-user stream limit is reached and all clients are still connected.
   * Servers do not report closed connections, so this method probes by writing.
   */
  void requireRoom(Caller caller) {
    if (!hasRoom(caller) && probingCalls.tryAcquire()) {
      try {
        probe(caller);
      } finally {
        probingCalls.release();
      }
    }
    if (!hasRoom(caller)) {
      int max = settings.get().get(LimitSettings.MAX_STREAMS);
      throw new ReplicationException(
          "%d streams are open, %d of them by %s. The limit is %d (%s), and %d for one user. Try again later."
              .formatted(
                  all().size(),
                  openedBy(caller),
                  caller.name(),
                  max,
                  LimitSettings.MAX_STREAMS.name(),
                  Bulkhead.share(max)));
    }
  }

  /** Writes to all streams until a slot is free or each has been probed. */
  private void probe(Caller caller) {
    Map<EventStream, Integer> before = new HashMap<>();
    all().forEach(stream -> before.put(stream, stream.beats()));
    long end = System.nanoTime() + MAX_WAIT.toNanos();
    while (!hasRoom(caller)
        && System.nanoTime() - end < 0
        && before.entrySet().stream().anyMatch(e -> e.getKey().beats() < e.getValue() + PROBES)) {
      beatAll();
      awaitRoom(caller);
    }
  }

  private synchronized boolean hasRoom(Caller caller) {
    int max = settings.get().get(LimitSettings.MAX_STREAMS);
    return !closed && streams.size() < max && openedBy(caller) < Bulkhead.share(max);
  }

  private synchronized long openedBy(Caller caller) {
    return streams.stream().filter(stream -> stream.caller().equals(caller.name())).count();
  }

  /** Waits for one interval, or until there is room. */
  private synchronized void awaitRoom(Caller caller) {
    long end = System.nanoTime() + PROBE_EVERY.toNanos();
    try {
      for (long left = PROBE_EVERY.toNanos();
          left > 0 && !hasRoom(caller);
          left = end - System.nanoTime()) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Opens a stream of entries that lasts while the caller's login is valid. */
  public void openLog(SseEventSink sink, Sse sse, EventSource entries, HttpServletRequest request) {
    open(sink, sse, entries, Pace.EAGER, request);
  }

  /**
   * Opens a stream of the watched items' current values and changes.
   *
   * @param after what the client has seen; empty: nothing
   */
  public void openWatch(
      SseEventSink sink,
      Sse sse,
      List<WatchFilter> watched,
      Optional<VersionVector> after,
      WatchFormat format,
      HttpServletRequest request) {
    CellEvents events =
        new CellEvents(
            watched, after, format, node::state, cells.get(), feed.get(), this::wakeWatches);
    if (format == WatchFormat.PAGES) {
      open(sink, sse, new PagedEvents(events, node::isCutOff), Pace.PROMPT, request);
    } else {
      open(sink, sse, events, Pace.CALM, request);
    }
  }

  private void open(
      SseEventSink sink, Sse sse, EventSource source, Pace pace, HttpServletRequest request) {
    Caller caller = RequestContext.of(request).caller();
    EventStream stream =
        new EventStream(
            sink,
            UndertowConnection.of(request),
            sse,
            source,
            pace,
            caller,
            readers,
            ends,
            this::remove);
    synchronized (this) {
      if (closed || streams.size() >= settings.get().get(LimitSettings.MAX_STREAMS) + HEADROOM) {
        ends.execute(sink::close);
        return;
      }
      streams.add(stream);
      if (streams.size() == 1) {
        Future<?> beats = scheduler.every(KEEP_ALIVE, this::beatAll);
        Future<?> checks = scheduler.every(CHECK_EVERY, this::check);
        Future<?> ticks = scheduler.every(TICK, this::tick);
        alarms =
            List.of(
                commits.get().onCommit(this::committed),
                () -> beats.cancel(false),
                () -> checks.cancel(false),
                () -> ticks.cancel(false));
      }
    }
    RequestContext.of(request).onReturn(stream::start);
  }

  private synchronized List<EventStream> all() {
    return List.copyOf(streams);
  }

  private void committed() {
    wakeWatches();
    with(Pace.EAGER).forEach(EventStream::wake);
  }

  private List<EventStream> with(Pace pace) {
    return all().stream().filter(stream -> stream.pace() == pace).toList();
  }

  /** Wakes each watch as soon as its pace allows. */
  private void wakeWatches() {
    calmDue.set(true);
    if (!promptDue.getAndSet(true)) {
      long left = pauseEnd - System.nanoTime();
      if (left > 0) {
        var _ = scheduler.after(Duration.ofNanos(left), this::wakePrompt);
      } else {
        wakePrompt();
      }
    }
  }

  private void wakePrompt() {
    long forAll = with(Pace.PROMPT).size() * PAUSE_FOR_EACH.toNanos();
    pauseEnd = System.nanoTime() + Math.min(Math.max(PAUSE.toNanos(), forAll), TICK.toNanos());
    promptDue.set(false);
    // List the streams again after clearing the flag. One that has opened since the first listing
    // may have found the flag set, and relies on this wake-up.
    with(Pace.PROMPT).forEach(EventStream::wake);
  }

  private void tick() {
    readers.replaceWaiting();
    if (calmDue.getAndSet(false)) {
      with(Pace.CALM).forEach(EventStream::wake);
    }
  }

  private void beatAll() {
    all().forEach(EventStream::beat);
  }

  /** Ends streams whose user was removed, whose token expired, or whose client stopped reading. */
  private void check() {
    all().forEach(EventStream::endIfOutdated);
    // These watches report whether the node is cut off from its peers, which no commit announces.
    with(Pace.PROMPT).forEach(EventStream::wake);
  }

  private synchronized void remove(EventStream stream) {
    if (streams.remove(stream)) {
      notifyAll();
      if (streams.isEmpty()) {
        closeAlarms();
      }
    }
  }

  private void closeAlarms() {
    for (AutoCloseable alarm : alarms) {
      try {
        alarm.close();
      } catch (Exception e) {
        LOG.log(
            System.Logger.Level.WARNING,
            "A timer or listener of the event streams could not be stopped after the last one closed. No client is affected",
            e);
      }
    }
    alarms = List.of();
  }

  /**
   * Closes the streams before the beans are destroyed, because WildFly can no longer complete a
   * request after that.
   */
  void closeOpen(
      @Observes(notifyObserver = Reception.IF_EXISTS) @BeforeDestroyed(ApplicationScoped.class)
          Object event) {
    all().forEach(EventStream::close);
    ends.stop();
  }

  /** Closes all streams and takes no more. */
  @PreDestroy
  void close() {
    synchronized (this) {
      closed = true;
    }
    all().forEach(EventStream::close);
    ends.stop();
  }
}
