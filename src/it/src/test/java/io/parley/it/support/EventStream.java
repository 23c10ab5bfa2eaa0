package io.parley.it.support;

import jakarta.json.JsonObject;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Server-sent events as they arrive.
 *
 * @see <a href="https://html.spec.whatwg.org/multipage/server-sent-events.html">the format</a>
 */
public final class EventStream implements AutoCloseable {
  /** An event and its data. A client uses the id to resume after the event. */
  public record Event(String id, JsonObject data) {}

  private final Stream<String> lines;
  private final LinkedBlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final Thread reader = new Thread(this::read, "events");

  EventStream(Stream<String> lines) {
    this.lines = lines;
    reader.setDaemon(true);
    reader.start();
  }

  private void read() {
    StringBuilder data = new StringBuilder();
    String[] id = {null};
    try {
      lines.forEach(
          line -> {
            if (line.isEmpty()) {
              if (!data.isEmpty()) {
                events.add(new Event(id[0], JsonText.object(data.toString())));
                data.setLength(0);
              }
            } else if (line.startsWith("id:")) {
              id[0] = line.substring(3).strip();
            } else if (line.startsWith("data:")) {
              data.append(line.substring(5).strip()).append('\n');
            }
          });
    } catch (RuntimeException e) {
      // One side closed the stream. A caller that waits for more events will report that.
    }
  }

  /** The next event. */
  public Event next() throws InterruptedException {
    Event event = events.poll(Eventually.DEADLINE.toSeconds(), TimeUnit.SECONDS);
    if (event == null) {
      throw new AssertionError("no event within " + Eventually.DEADLINE);
    }
    return event;
  }

  /** Whether an event has arrived that {@link #next} has not taken yet. */
  boolean hasMore() {
    return !events.isEmpty();
  }

  @Override
  public void close() {
    lines.close();
    reader.interrupt();
  }
}
