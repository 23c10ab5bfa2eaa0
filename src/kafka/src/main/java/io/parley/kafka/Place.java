package io.parley.kafka;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a record is in Kafka.
 *
 * @param source tells it from an earlier record at the same offset, and is null for the first; see
 *     {@link Sources}
 */
record Place(String topic, int partition, long offset, @Nullable String source) {
  private static final Pattern TEXT =
      Pattern.compile("([^/]+)/(\\d{1,9})/(\\d{1,18})(?:@([\\w~-]{1,64}))?");

  Place(String topic, int partition, long offset) {
    this(topic, partition, offset, null);
  }

  /** Empty unless the text has the form of {@link #toString}. */
  static Optional<Place> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(
            new Place(
                parts.group(1),
                Integer.parseInt(parts.group(2)),
                Long.parseLong(parts.group(3)),
                parts.group(4)))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return topic + "/" + partition + "/" + offset + (source == null ? "" : "@" + source);
  }
}
