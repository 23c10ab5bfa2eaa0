package io.parley.client.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.stream.EventSource;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.SubmissionPublisher;

/** Server-sent events on their way to one client. */
record OpenStream(EventSource source, SubmissionPublisher<List<ByteBuffer>> body) {
  /** Closes the source if the client has gone, and returns whether it has. */
  boolean releaseIfClosed() {
    boolean closed = !body.hasSubscribers();
    if (closed) {
      source.close();
    }
    return closed;
  }

  /** Queues the new events. They need no ids, because a stream in memory never breaks. */
  void send() {
    EventSource.EventPage page;
    do {
      page = source.next();
      for (EventSource.Event event : page.events()) {
        String data = event.data().get();
        String text =
            (event.marker() == null ? "" : "event: " + event.marker() + "\n")
                + (data.isEmpty() ? "" : "data: " + data + "\n");
        body.submit(List.of(UTF_8.encode(text + "\n")));
      }
    } while (page.more());
  }
}
