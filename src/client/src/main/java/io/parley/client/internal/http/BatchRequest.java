package io.parley.client.internal.http;

import java.time.Duration;
import java.util.Map;

/** What {@link Calls} needs in order to send a batch of writes. */
public interface BatchRequest {

  /** The lines of the batch. */
  byte[] body();

  /** Whether the whole request is one atomic batch, instead of separate writes and groups. */
  boolean isAtomic();

  /** The headers by which a node recognizes a retry of the whole batch. */
  Map<String, String> headers();

  /**
   * The time until the first of its open writes times out. Only those with the longest timeout
   * count, so that a hasty caller does not shorten the others' wait for peers.
   */
  Duration timeLeft();
}
