package io.parley.api.stream;

import io.parley.access.Caller;
import io.parley.api.server.ServerCalls;
import io.parley.api.server.UndertowConnection;
import io.parley.concurrent.SerialTask;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * One client's event stream. One task at a time reads a page and sends all of it before reading the
 * next. A failure closes the stream, and the client resumes from its last event id. Thread-safe.
 */
final class EventStream {
  /** A client that reads nothing for this long has gone, or will never catch up. */
  private static final Duration STALLED = Duration.ofSeconds(20);

  /** How long a client waits before it reconnects. */
  private static final Duration RECONNECT = Duration.ofSeconds(1);

  /** A longer id would dwarf its event, and no client could send it back. */
  private static final int MAX_ID_ORIGINS = 2048;

  /** When commits wake a stream. */
  enum Pace {
    /** After each commit. */
    EAGER,
    /** After each commit, but with a short pause between two wake-ups. */
    PROMPT,
    /** Periodically. */
    CALM
  }

  private final SseEventSink sink;
  private final UndertowConnection connection;
  private final Sse sse;
  private final EventSource source;
  private final Caller caller;
  private final StreamReaders readers;
  private final SerialTask task;
  private final Executor ends;
  private final Consumer<EventStream> onClose;
  private final AtomicBoolean closed = new AtomicBoolean();

  /** Whether the source should be read once the page under way has been sent. */
  private final AtomicBoolean pageDue = new AtomicBoolean();

  /** Whether the next page must write something, if only a comment. */
  private final AtomicBoolean beatDue = new AtomicBoolean();

  /** The {@link System#nanoTime} at which the page under way was begun; 0 if there is none. */
  private volatile long sendingSince;

  private final AtomicInteger beats = new AtomicInteger();
  private final Pace pace;
  private volatile boolean started;

  /**
   * @param readers reads and sends pages
   * @param ends closes the connection, which may block until the client has read everything
   */
  EventStream(
      SseEventSink sink,
      UndertowConnection connection,
      Sse sse,
      EventSource source,
      Pace pace,
      Caller caller,
      StreamReaders readers,
      Executor ends,
      Consumer<EventStream> onClose) {
    this.sink = sink;
    this.connection = connection;
    this.sse = sse;
    this.source = source;
    this.pace = pace;
    this.caller = caller;
    this.readers = readers;
    this.task = new SerialTask(readers, this::sendPage, failure -> close());
    this.ends = ends;
    this.onClose = onClose;
  }

  /** The caller who opened the stream. */
  String caller() {
    return caller.name();
  }

  Pace pace() {
    return pace;
  }

  /**
   * Lets the stream send. Call it when the server has taken over the sink. Until then Jersey queues
   * events without a bound, and says that they were sent.
   */
  void start() {
    started = true;
    beat();
  }

  /** Signals that there may be new events to send. */
  void wake() {
    pageDue.set(true);
    task.ask();
  }

  /** Sends events or at least a comment, to detect a client that has gone. */
  void beat() {
    beatDue.set(true);
    wake();
  }

  /** How many heartbeats were written without a failure. */
  int beats() {
    return beats.get();
  }

  /** Ends the stream if the login is no longer valid or the client has stopped reading. */
  void endIfOutdated() {
    if (!caller.isCurrent() || isStalled()) {
      close();
    }
  }

  private boolean isStalled() {
    long since = sendingSince;
    return since != 0 && System.nanoTime() - since > STALLED.toNanos();
  }

  /** Ends the stream; returns at once. */
  void close() {
    if (!closed.getAndSet(true)) {
      onClose.accept(this);
      source.close();
      ends.execute(this::closeSink);
    }
  }

  private void closeSink() {
    try {
      if (!sink.isClosed()) {
        if (isStalled()) {
          connection.abort();
        }
        sink.close();
      }
    } catch (RuntimeException e) {
      // The connection has gone already; there is nothing left to close.
      return;
    }
  }

  private void sendPage() {
    // While a page is under way, pageDue stays set, and the end of that page wakes the stream.
    if (!started || sendingSince != 0 || !pageDue.getAndSet(false)) {
      return;
    }
    if (closed.get() || sink.isClosed() || !caller.isCurrent()) {
      close();
      return;
    }
    EventSource.EventPage page = source.next();
    sendingSince = System.nanoTime();
    boolean beat = beatDue.getAndSet(false);
    send(page, beat)
        .whenComplete(
            (sent, failure) -> {
              if (failure != null || page.last()) {
                close();
                return;
              }
              if (beat) {
                beats.incrementAndGet();
              }
              sendingSince = 0;
              if (page.more() || pageDue.get()) {
                wake();
              }
            });
  }

  private CompletionStage<?> send(EventSource.EventPage page, boolean beat) {
    if (page.events().isEmpty()) {
      return beat ? send(keepAlive()) : CompletableFuture.completedStage(null);
    }
    CompletionStage<?> sent = CompletableFuture.completedStage(null);
    for (EventSource.Event event : page.events()) {
      sent = sent.thenCompose(before -> send(event(event)));
    }
    return sent;
  }

  private CompletionStage<?> send(OutboundSseEvent event) {
    return readers.sending(() -> ServerCalls.call(() -> sink.send(event)));
  }

  private OutboundSseEvent event(EventSource.Event event) {

    String id =
        event.id() == null || event.id().size() > MAX_ID_ORIGINS
            ? null
            : FeedCursor.encode(event.id());
    String data = event.data().get();
    return data.isEmpty()
        ? new EventWithoutData(event.marker(), id)
        : sse.newEventBuilder()
            .name(event.marker())
            .id(id)
            .mediaType(MediaType.TEXT_PLAIN_TYPE)
            .data(String.class, data)
            .build();
  }

  private OutboundSseEvent keepAlive() {
    return sse.newEventBuilder().comment("keep-alive").reconnectDelay(RECONNECT.toMillis()).build();
  }
}
