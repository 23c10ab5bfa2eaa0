package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Where a record is in Kafka. */
record Place(String topic, int partition, long offset) {
  /** The header that says why a record is a dead letter. */
  static final String REASON = "parley_reason";

  /** So that a dead letter and its headers stay within Kafka's usual limit. */
  private static final int MAX_VALUE_BYTES = 800_000;

  private static final int MAX_OTHER_BYTES = 50_000;

  /** The headers of the record's dead letter. */
  Headers headers(Headers own, String reason) {
    int bytes =
        Stream.of(own.toArray())
            .mapToInt(
                one -> 16 + 3 * one.key().length() + (one.value() == null ? 0 : one.value().length))
            .sum();
    return new RecordHeaders(bytes > MAX_OTHER_BYTES ? new Header[0] : own.toArray())
        .add(REASON, reason.getBytes(UTF_8))
        .add("parley_record", toString().getBytes(UTF_8));
  }

  /** The value of a dead letter. The header leads to one that is too large. */
  static byte @Nullable [] limited(byte @Nullable [] value) {
    return value == null || value.length > MAX_VALUE_BYTES ? null : value;
  }

  static byte @Nullable [] limitedKey(byte @Nullable [] key) {
    return key == null || key.length > MAX_OTHER_BYTES ? null : key;
  }

  @Override
  public String toString() {
    return topic + "/" + partition + "/" + offset;
  }
}
