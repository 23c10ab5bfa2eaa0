package io.parley.client;

import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves all of an application's watches from one stream of one node. If the stream ends or goes
 * silent, it starts over at another node. Unchanged values are not reported again. Thread-safe.
 */
final class Watches {
  private static final System.Logger LOG = System.getLogger(Watches.class.getName());

  /** The most watches that a node allows in one stream. */
  private static final int MAX = 64;

  private static final int MAX_NAME = 200;

  /** Servers refuse long URLs, and their limits differ. */
  private static final int MAX_CHARS = 4000;

  /** A delay that lets watches started together share one request. */
  private static final Duration GATHER = Duration.ofMillis(5);

  /** A node answers at once, and then says something every 15 s. */
  private static final Duration FIRST_LINE = Duration.ofSeconds(5);

  private static final Duration SILENT = Duration.ofSeconds(40);
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final int DOUBLINGS = 6;
  private static final long SHORTEST_PAUSE = 50;

  private final Calls calls;
  private final IntFunction<URI> node;
  private final List<Watch> watches = new ArrayList<>();

  /** Held while listeners run, because an old and a new stream may overlap. */
  private final Object telling = new Object();

  private @Nullable EventLines stream;

  /** The previous stream, which stays open until {@link #stream} has begun. */
  private @Nullable EventLines before;

  private boolean due;
  private volatile boolean closed;
  private int failures;
  private long streams;

  /**
   * @param node chooses a node, given the number of failures
   */
  Watches(Calls calls, IntFunction<URI> node) {
    this.calls = calls;
    this.node = node;
  }

  /** Adds a {@link Watch} that reports one value to {@code listener}. */
  synchronized Watch add(
      String kind, String name, String identity, Consumer<Optional<JsonObject>> listener) {
    requireName(name);
    Watch watch = new Watch(this, kind, name, identity, listener);
    watches.add(watch);
    int chars = query().length();
    if (closed || watches.size() > MAX || chars > MAX_CHARS) {
      watches.remove(watch);
      throw new IllegalStateException(
          closed
              ? "watch: it was closed"
              : "watch: got %d, whose names take %d characters in a URL, want %d and %d at most"
                  .formatted(watches.size() + 1, chars, MAX, MAX_CHARS));
    }
    openLater(GATHER.toMillis());
    return watch;
  }

  /** Checks the name here, because a node's refusal would end all other watches too. */
  private static void requireName(String name) {
    if (name.isEmpty()
        || name.codePointCount(0, name.length()) > MAX_NAME
        || name.codePoints()
            .anyMatch(
                c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE)) {
      throw new IllegalArgumentException(
          "name: got \"%s\", want 1 to %d characters, none of them for control"
              .formatted(name, MAX_NAME));
    }
  }

  private String query() {
    return watches.stream().map(Watch::query).distinct().collect(Collectors.joining("&"));
  }

  void remove(Watch watch) {
    List<EventLines> last;
    synchronized (this) {
      watches.remove(watch);
      last = watches.isEmpty() ? leave() : List.of();
    }
    last.forEach(EventLines::end);
  }

  void close() {
    List<EventLines> last;
    synchronized (this) {
      closed = true;
      watches.clear();
      last = leave();
    }
    last.forEach(EventLines::end);
  }

  /** Detaches and returns the open streams. */
  private synchronized List<EventLines> leave() {
    List<EventLines> last = Stream.of(stream, before).filter(Objects::nonNull).toList();
    stream = null;
    before = null;
    return last;
  }

  private synchronized void openLater(long millis) {
    if (!due && !closed) {
      due = true;
      CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS).execute(this::open);
    }
  }

  private void open() {
    int failed;
    synchronized (this) {
      failed = failures;
    }
    // Outside the lock, because this may call the application.
    URI asked = node.apply(failed);
    String query;
    EventLines silent = null;
    EventLines lines;
    synchronized (this) {
      due = false;
      if (watches.isEmpty()) {
        return;
      }
      query = query();
      long number = ++streams;
      lines = new EventLines(() -> begun(number), (type, event) -> tell(number, type, event));
      if (before == null) {
        before = stream;
      } else {
        silent = stream;
      }
      stream = lines;
    }
    if (silent != null) {
      silent.end();
    }
    CompletableFuture<HttpResponse<byte[]>> answer = calls.events(asked, "watch?" + query, lines);
    lines.of(answer);
    var unused = answer.whenComplete((end, failure) -> ended(lines, asked, end));
    lookLater(lines);
  }

  /** Ends the previous stream once the new one has begun. */
  private void begun(long number) {
    EventLines last;
    synchronized (this) {
      if (number != streams) {
        return;
      }
      last = before;
      before = null;
    }
    if (last != null) {
      last.end();
    }
  }

  /** Delivers an event. One failing listener must not end the stream for the others. */
  private void tell(long number, String type, String event) {
    List<Watch> told;
    synchronized (this) {
      failures = 0;
      told = List.copyOf(watches);
    }
    JsonObject members = Json.members(event.isBlank() ? "{}" : event.strip());
    synchronized (telling) {
      for (Watch watch : told) {
        try {
          if (closed) {
            return;
          }
          watch.accept(number, type, members);
        } catch (RuntimeException e) {
          LOG.log(System.Logger.Level.WARNING, "A watch's listener failed", e);
        }
      }
    }
  }

  private void lookLater(EventLines lines) {
    CompletableFuture.delayedExecutor(LOOK.toMillis(), TimeUnit.MILLISECONDS)
        .execute(
            () -> {
              synchronized (this) {
                if (lines != stream) {
                  return;
                }
              }
              Duration patience = lines.hasBegun() ? SILENT : FIRST_LINE;
              if (lines.silence() > patience.toNanos()) {
                lines.end();
              } else {
                lookLater(lines);
              }
            });
  }

  private void ended(EventLines lines, URI asked, @Nullable HttpResponse<byte[]> answer) {
    long pause;
    synchronized (this) {
      if (lines != stream) {
        return;
      }
      stream = null;
      pause = SHORTEST_PAUSE << Math.min(failures++, DOUBLINGS);
    }
    if (answer != null && answer.statusCode() != 200) {
      LOG.log(
          System.Logger.Level.WARNING,
          "{0} shows no changes, and is asked again: {1}",
          asked,
          Calls.refusal(answer).map(Throwable::getMessage).orElse("status " + answer.statusCode()));
    }
    openLater(ThreadLocalRandom.current().nextLong(pause / 2, pause + 1));
  }
}
