package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Where a record is in Kafka. */
record Place(String topic, int partition, long offset) {
  /** The header that says why a record is a dead letter. */
  static final String REASON = "parley_reason";

  /** So that a dead letter and its headers stay within Kafka's usual limit. */
  private static final int MAX_VALUE_BYTES = 900_000;

  /** The headers of the record's dead letter. */
  Headers headers(Headers own, String reason) {
    return new RecordHeaders(own.toArray())
        .add(REASON, reason.getBytes(UTF_8))
        .add("parley_record", toString().getBytes(UTF_8));
  }

  /** The value of a dead letter. The header leads to one that is too large. */
  static byte @Nullable [] limited(byte @Nullable [] value) {
    return value == null || value.length > MAX_VALUE_BYTES ? null : value;
  }

  @Override
  public String toString() {
    return topic + "/" + partition + "/" + offset;
  }
}
