package io.parley.client.internal.watch;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the data of server-sent events, one event at a time. It requests the next line only after
 * the last event was handled.
 *
 * @see <a href="https://html.spec.whatwg.org/multipage/server-sent-events.html">the format</a>
 */
final class EventLines implements Flow.Subscriber<String> {
  private static final String DATA = "data:";
  private static final String TYPE = "event:";

  private final Runnable onBegin;
  private final BiConsumer<String, String> onEvent;
  private final StringBuilder data = new StringBuilder();
  private volatile Flow.@Nullable Subscription subscription;
  private volatile @Nullable CompletableFuture<?> request;
  private volatile boolean ended;
  private volatile long lastLineAt = System.nanoTime();
  private volatile boolean handlingLine;
  private volatile boolean begun;
  private String type = "";

  /**
   * @param onBegin called when the first line has come
   * @param onEvent gets the type and the data; either may be empty
   */
  EventLines(Runnable onBegin, BiConsumer<String, String> onEvent) {
    this.onBegin = onBegin;
    this.onEvent = onEvent;
  }

  /** Sets the request that {@link #end} cancels. */
  void of(CompletableFuture<?> answer) {
    request = answer;
    if (ended) {
      // end() may have run before the request was known, and then could not cancel it.
      end();
    }
  }

  /** Whether the response has begun. */
  boolean hasBegun() {
    return subscription != null;
  }

  /** Whether a line has come. */
  boolean hasLines() {
    return begun;
  }

  /** How long it has waited for a line, in ns; 0 while the application handles an event. */
  long silence() {
    return handlingLine ? 0 : System.nanoTime() - lastLineAt;
  }

  /** Stops reading and cancels the request. */
  void end() {
    ended = true;
    Flow.Subscription lines = subscription;
    if (lines != null) {
      lines.cancel();
    }
    CompletableFuture<?> answer = request;
    if (answer != null) {
      answer.cancel(true);
    }
  }

  @Override
  public void onSubscribe(Flow.Subscription lines) {
    subscription = lines;
    lines.request(1);
  }

  @Override
  public void onNext(String line) {
    handlingLine = true;
    if (!begun) {
      begun = true;
      onBegin.run();
    }
    // An empty line ends an event. Other lines, such as comments, only show that the node is alive.
    if (line.isEmpty() && !(data.isEmpty() && type.isEmpty())) {
      onEvent.accept(type, data.toString());
      data.setLength(0);
      type = "";
    } else if (line.startsWith(TYPE)) {
      type = line.substring(TYPE.length()).strip();
    } else if (line.startsWith(DATA)) {
      data.append(line, DATA.length(), line.length());
    }
    lastLineAt = System.nanoTime();
    handlingLine = false;
    Flow.Subscription lines = subscription;
    if (!ended && lines != null) {
      lines.request(1);
    }
  }

  @Override
  public void onError(Throwable failure) {
    // The request fails with the same error.
  }

  @Override
  public void onComplete() {
    // The request ends, too.
  }
}
