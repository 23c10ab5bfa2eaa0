package io.parley.api.grizzly;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.glassfish.grizzly.Grizzly;
import org.glassfish.grizzly.attributes.Attribute;
import org.glassfish.grizzly.http.HttpHeader;
import org.glassfish.grizzly.http.HttpPacketParsing;
import org.glassfish.grizzly.http.HttpServerFilter;
import org.glassfish.grizzly.nio.NIOConnection;

/**
 * Finds connections with an unfinished request that no application reads: its head is incomplete,
 * or it was answered before its body came. Grizzly sets them no deadline, and each keeps up to 90
 * KiB of heap. A login makes no difference. Not thread-safe.
 */
final class UnfinishedRequests {
  /** The limit on such connections. An honest client's request is unfinished only for a moment. */
  static final int MAX = 512;

  private static final Attribute<Object> REQUEST =
      Grizzly.DEFAULT_ATTRIBUTE_BUILDER.createAttribute(
          HttpServerFilter.HTTP_SERVER_REQUEST_ATTR_NAME);

  private final Crowd crowd = new Crowd();

  /**
   * Returns the connections to close: those that have taken {@code patience}, and those beyond
   * {@link #MAX}. Call it about once a second.
   *
   * @param now a monotonic clock's time, in ns
   */
  List<NIOConnection> look(Stream<NIOConnection> connections, Duration patience, long now) {
    Map<NIOConnection, Long> ages =
        crowd.ages(connections.filter(UnfinishedRequests::isUnfinished), now);
    List<NIOConnection> ended = new ArrayList<>(Crowd.excess(ages, MAX));
    ages.forEach(
        (connection, age) -> {
          if (age >= patience.toNanos()) {
            ended.add(connection);
          }
        });
    return ended;
  }

  private static boolean isUnfinished(NIOConnection connection) {
    return connection.isOpen()
        && REQUEST.get(connection) instanceof HttpHeader request
        && (request.isSkipRemainder()
            || (request instanceof HttpPacketParsing parsing && !parsing.isHeaderParsed()));
  }
}
