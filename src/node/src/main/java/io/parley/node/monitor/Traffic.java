package io.parley.node.monitor;

import io.parley.gossip.GossipStatistics;
import io.parley.hazelcast.TransportStatistics;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Messages since the start.
 *
 * @param refused refused or dropped messages, by reason
 */
record Traffic(
    long sent, long sentBytes, long received, long receivedBytes, Map<String, Long> refused) {
  static Traffic of(GossipStatistics gossip, TransportStatistics transport) {
    Map<String, Long> refused = new TreeMap<>();
    BiConsumer<Enum<?>, Long> add =
        (reason, count) -> refused.merge(reason.name().toLowerCase(Locale.ROOT), count, Long::sum);
    gossip.refused().forEach(add);
    transport.dropped().forEach(add);
    return new Traffic(
        transport.messagesSent(),
        transport.bytesSent(),
        transport.messagesReceived(),
        transport.bytesReceived(),
        refused);
  }

  /** Refusals per second since an earlier count; only reasons that occurred. */
  Map<String, Double> refusedSince(Traffic before, double seconds) {
    Map<String, Double> rates = new TreeMap<>();
    refused.forEach(
        (reason, count) ->
            rates.put(reason, (count - before.refused.getOrDefault(reason, 0L)) / seconds));
    rates.values().removeIf(rate -> rate == 0);
    return Map.copyOf(rates);
  }
}
