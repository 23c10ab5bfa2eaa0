package io.parley.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the logs that have lost records which were already read, as after an unclean election. New
 * records then take their offsets, so the end of the log does not show where they begin. The
 * leader's epoch in a committed offset does.
 */
final class Truncations {
  private Truncations() {}

  /**
   * Returns the first offset that each such log has lost.
   *
   * @param probe must have no policy for resetting offsets
   * @param ends must have been asked for after the committed offsets, and for their partitions
   */
  static Map<TopicPartition, Long> find(
      Consumer<byte[], byte[]> probe,
      Map<TopicPartition, OffsetAndMetadata> committed,
      Map<TopicPartition, Long> ends) {
    Map<TopicPartition, Long> cuts = new HashMap<>();
    ends.forEach(
        (partition, end) -> {
          OffsetAndMetadata next = committed.get(partition);
          if (next == null) {
            return;
          }
          if (end < next.offset()) {
            cuts.put(partition, end);
          }
          if (next.leaderEpoch().isPresent()) {
            try {
              validate(probe, partition, next);
            } catch (LogTruncationException e) {
              cuts.merge(
                  partition,
                  e.divergentOffsets().getOrDefault(partition, next).offset(),
                  Math::min);
            }
          }
        });
    return cuts;
  }

  /**
   * Names the partitions in which {@link #find} misses a cut once the log has grown again. It is
   * empty if there are none.
   */
  static Optional<String> warning(Map<TopicPartition, OffsetAndMetadata> committed) {
    List<String> unknown =
        committed.entrySet().stream()
            .filter(one -> one.getValue().offset() > 0 && one.getValue().leaderEpoch().isEmpty())
            .map(one -> one.getKey().toString())
            .sorted()
            .toList();
    return unknown.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "it is unknown whether an unclean election has cut %s back, because the committed offsets have no leader epoch. That is usual after an upgrade or a move of the offsets, and ends with a partition's next record. If the brokers' logs show such an election, the records at the reused offsets are skipped, so send them again"
                .formatted(Stall.listOf(unknown)));
  }

  private static void validate(
      Consumer<byte[], byte[]> probe, TopicPartition partition, OffsetAndMetadata next) {
    probe.assign(List.of(partition));
    // A consumer validates a position only if it knows the partition's leader.
    var unusedEnd = probe.endOffsets(List.of(partition));
    probe.seek(partition, next);
    var _ = probe.position(partition);
  }
}
