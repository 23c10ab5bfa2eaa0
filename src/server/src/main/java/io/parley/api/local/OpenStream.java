package io.parley.api.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.stream.EventSource;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.SubmissionPublisher;

/** Server-sent events on their way to one client. */
public record OpenStream(EventSource source, SubmissionPublisher<List<ByteBuffer>> body) {
  /** Closes the source if the client has gone, and returns whether it has. */
  public boolean releaseIfClosed() {
    boolean closed = !body.hasSubscribers();
    if (closed) {
      source.close();
    }
    return closed;
  }

  /** Queues all new events. */
  public void send() {
    boolean more = true;
    while (more) {
      more = sendPage();
    }
  }

  /** Queues a comment, which shows the client that the stream is alive. */
  public void keepAlive() {
    body.submit(List.of(UTF_8.encode(":\n\n")));
  }

  /**
   * Queues one page of events, and returns whether more are ready. They need no ids, because a
   * stream in memory never breaks.
   */
  public boolean sendPage() {
    EventSource.EventPage page = source.next();
    for (EventSource.Event event : page.events()) {
      String data = event.data().get();
      String text =
          (event.marker() == null ? "" : "event: " + event.marker() + "\n")
              + (data.isEmpty() ? "" : "data: " + data + "\n");
      body.submit(List.of(UTF_8.encode(text + "\n")));
    }
    return page.more();
  }
}
