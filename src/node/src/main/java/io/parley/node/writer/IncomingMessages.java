package io.parley.node.writer;

import io.parley.gossip.Message;
import java.util.List;

/** The port for peers' messages that wait for the writer. Thread-safe. */
@FunctionalInterface
public interface IncomingMessages {
  /**
   * Takes up to {@code max} of the oldest messages. Stops once their total size reaches {@code
   * bytes}.
   */
  List<Message> drain(int max, long bytes);
}
