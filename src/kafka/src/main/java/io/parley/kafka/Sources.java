package io.parley.kafka;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.header.Headers;

/**
 * Tells records apart although Kafka may use an offset twice. That happens if a topic is made
 * again, which changes its id, and after a {@link Truncations truncation}. A record's <b>source</b>
 * is its topic's id, with a suffix if the offset was reused after a truncation. Together with the
 * partition and the offset, it identifies the record for ever.
 *
 * @param now the logs that the program reads
 * @param first the logs that a {@link Place} without a source means. A dead letter keeps its place,
 *     so these never change
 */
record Sources(Logs now, Logs first) {
  /**
   * The topics' logs at one time.
   *
   * @param topicIds by the name of the topic
   * @param truncations by {@link #partitionOf partition}, the offsets at which its log was cut, in
   *     the order in which that happened
   */
  record Logs(Map<String, String> topicIds, Map<String, List<Long>> truncations) {
    private String sourceAt(Place place) {
      String id = Objects.requireNonNull(topicIds.get(place.topic()));
      if (truncations.isEmpty()) {
        return id;
      }
      List<Long> cuts = truncations.getOrDefault(partitionOf(id, place.partition()), List.of());
      // The suffix is the number of the latest truncation at or before this offset.
      for (int number = cuts.size(); number > 0; number--) {
        if (place.offset() >= cuts.get(number - 1)) {
          return id + "~" + number;
        }
      }
      return id;
    }
  }

  /** The place of the record that is at this offset now. */
  Place placeOf(String topic, int partition, long offset) {
    Place place = new Place(topic, partition, offset);
    return within(now.sourceAt(place), place);
  }

  /** The place of the record that a source has at the same offset. */
  Place within(String source, Place place) {
    String named = source.equals(first.sourceAt(place)) ? null : source;
    return new Place(place.topic(), place.partition(), place.offset(), named);
  }

  String idOf(Place place) {
    return Objects.requireNonNullElseGet(place.source(), () -> first.sourceAt(place));
  }

  static String partitionOf(String topicId, int partition) {
    return topicId + "/" + partition;
  }

  /**
   * The place of the dead letter's record that a record mends. It is empty for an ordinary record,
   * and for a dead letter from topics that this application has never read.
   */
  Optional<Place> mendedBy(Headers headers) {
    return DeadLetter.placeIn(headers).filter(place -> now.topicIds().containsKey(place.topic()));
  }
}
