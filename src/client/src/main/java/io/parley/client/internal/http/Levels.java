package io.parley.client.internal.http;

import io.parley.client.NotReplicatedException;
import io.parley.client.ReplicationLevel;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How a request asks for a {@link ReplicationLevel}, and how a response says that it was missed.
 */
public final class Levels {
  static final String HEADER = "Parley-Nodes";

  private static final int ACCEPTED = 202;

  private Levels() {}

  public static boolean needsPeers(ReplicationLevel level) {
    return !level.nodes().equals("1");
  }

  /** The {@code Prefer} header for a caller with this much time, less some for the response. */
  public static String preference(ReplicationLevel level, Duration left) {
    return "wait="
        + Math.max(1, Math.min(level.timeout().toSeconds(), left.minusMillis(500).toSeconds()));
  }

  /** The exception for a response that says that too few nodes have the write. */
  public static Optional<NotReplicatedException> missed(HttpResponse<byte[]> response) {
    return response.statusCode() == ACCEPTED
        ? response
            .headers()
            .firstValue(HEADER)
            .map(nodes -> new NotReplicatedException(List.of(nodes)))
        : Optional.empty();
  }
}
