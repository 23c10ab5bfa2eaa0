package io.parley.api.grizzly;

import io.parley.limit.FairShares;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.glassfish.grizzly.nio.NIOConnection;

/**
 * Tracks how long connections have been in some unwanted condition, and chooses which to close when
 * there are too many, fairly among client hosts. Not thread-safe.
 */
final class Crowd {
  private Map<NIOConnection, Long> since = Map.of();

  /**
   * Records which connections are in the condition now, and returns how long each has been in it
   * without a break.
   */
  Map<NIOConnection, Long> ages(Stream<NIOConnection> members, long now) {
    Map<NIOConnection, Long> seen = new HashMap<>();
    members.forEach(member -> seen.put(member, since.getOrDefault(member, now)));
    since = seen;
    Map<NIOConnection, Long> ages = new HashMap<>();
    seen.forEach((member, first) -> ages.put(member, now - first));
    return ages;
  }

  /**
   * Returns all but {@code keep} connections. The hosts with the most lose their oldest.
   *
   * @param ages the age of each connection, in any unit
   */
  static List<NIOConnection> excess(Map<NIOConnection, Long> ages, int keep) {
    if (ages.size() <= keep) {
      return List.of();
    }
    List<NIOConnection> oldestFirst =
        ages.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .map(Map.Entry::getKey)
            .toList();
    return FairShares.excess(oldestFirst, Crowd::host, keep);
  }

  /** One client controls a whole IPv6 /64 network, so only the first eight bytes count. */
  private static String host(NIOConnection connection) {
    byte[] address =
        connection.getPeerAddress() instanceof InetSocketAddress peer
            ? peer.getAddress().getAddress()
            : new byte[0];
    return HexFormat.of().formatHex(address, 0, Math.min(address.length, 8));
  }
}
