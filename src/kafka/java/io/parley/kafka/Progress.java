package io.parley.kafka;

import com.google.gson.Gson;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/**
 * How far one partition has reached Parley. The {@link Sender} commits it as the metadata of its
 * offset, so every instance can read that of all partitions.
 *
 * @param until Parley has the events that happened, and reached Kafka, before this time in
 *     milliseconds
 * @param sent the records that Parley has confirmed
 * @param cursor covers their entries
 */
record Progress(long until, Counts counts, long sent, @Nullable String cursor) {
  static final Progress NONE = new Progress(0, Counts.NONE, 0, null);

  /** Marks a progress among the roll-ups. */
  static final String HEADER = "parley_progress";

  private static final Gson GSON = new Gson();

  /** Kafka's tools leave no metadata when they move an offset. */
  static Progress of(@Nullable OffsetAndMetadata committed) {
    return committed == null || !committed.metadata().startsWith("{")
        ? NONE
        : parse(committed.metadata());
  }

  static Progress parse(String json) {
    return GSON.fromJson(json, Progress.class);
  }

  String json() {
    return GSON.toJson(this);
  }
}
