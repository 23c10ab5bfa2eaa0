package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.load.option.JsonText;
import io.parley.app.view.EventTime;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * The format of a <b>dead letter</b>: a record that cannot be read or is refused, and goes to a
 * topic of its own with the reason in a header. A user <b>mends</b> it by sending a readable
 * version to the input, with the header {@link #RECORD}.
 *
 * <p>A dead letter has a <b>placeholder</b> in Parley. That is an entry which views reject, so that
 * their totals are partial and their periods do not close by themselves. It quotes nothing of the
 * record, because it has no key by which an erasure could find it.
 */
final class DeadLetter {
  /** The header that says why a record is a dead letter. */
  static final String REASON = "parley_reason";

  /** The header with the record's place. A mended record keeps it, and so counts once. */
  static final String RECORD = "parley_record";

  /** The header with the time of the event, if that could be read. */
  static final String TIME = "parley_time";

  /**
   * Begins the reason for an event that has the id of an earlier one but other content. Such a
   * letter holds the event as a {@link RollUp} instead of the original record.
   */
  static final String CONFLICT = "conflict: ";

  /**
   * The largest value that a dead letter keeps. With the key and the headers, the letter then stays
   * within Kafka's usual limit of about 1 MB for a record.
   */
  private static final int MAX_VALUE_BYTES = 800_000;

  /** The limit for the key, and separately for the record's own headers together. */
  private static final int MAX_OTHER_BYTES = 50_000;

  private DeadLetter() {}

  /**
   * Returns the headers of a dead letter: the record's own, unless they are too large, and {@link
   * #REASON}, {@link #RECORD} and {@link #TIME}. These three replace any from an earlier letter.
   */
  static Headers headers(Headers own, Place place, String reason, @Nullable Instant time) {
    // This overestimates the size: 16 bytes for a header's framing, and 3 bytes of UTF-8 for each
    // character of its name.
    int bytes =
        Stream.of(own.toArray())
            .mapToInt(
                one -> 16 + 3 * one.key().length() + (one.value() == null ? 0 : one.value().length))
            .sum();
    Headers all =
        new RecordHeaders(bytes > MAX_OTHER_BYTES ? new Header[0] : own.toArray())
            .remove(REASON)
            .remove(RECORD)
            .remove(TIME)
            .add(REASON, reason.getBytes(UTF_8))
            .add(RECORD, place.toString().getBytes(UTF_8));
    return time == null ? all : all.add(TIME, time.toString().getBytes(UTF_8));
  }

  /**
   * Returns the value for a dead letter, or null if it is too large. The header {@link #RECORD}
   * still leads to the original.
   */
  static byte @Nullable [] limited(byte @Nullable [] value) {
    return value == null || value.length > MAX_VALUE_BYTES ? null : value;
  }

  static byte @Nullable [] limitedKey(byte @Nullable [] key) {
    return key == null || key.length > MAX_OTHER_BYTES ? null : key;
  }

  static Optional<Place> placeIn(Headers headers) {
    return text(headers, RECORD).flatMap(Place::parse);
  }

  static Optional<Instant> timeIn(Headers headers) {
    try {
      return text(headers, TIME)
          .map(Instant::parse)
          .filter(
              time ->
                  !time.isBefore(EventTime.instant(EventTime.MIN))
                      && time.isBefore(EventTime.instant(EventTime.MAX)));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  static boolean isConflict(Headers headers) {
    return text(headers, REASON).orElse("").startsWith(CONFLICT);
  }

  private static Optional<String> text(Headers headers, String name) {
    return Optional.ofNullable(headers.lastHeader(name))
        .map(Header::value)
        .map(value -> new String(value, UTF_8));
  }

  /**
   * Returns the placeholder's payload in a stream of roll-ups. Its key is an object, which a view
   * rejects even if all its values are optional. If the time {@code last} is unknown, the closing
   * of a period warns that the entry may belong to it.
   */
  static byte[] amongRollUps(Headers letter) {
    return JsonText.object(
            "key",
            JsonText.object("deadLetter", placeIn(letter).orElseThrow()),
            "last",
            timeIn(letter).orElse(null))
        .toString()
        .getBytes(UTF_8);
  }

  /**
   * Returns the placeholder's payload in a stream of copies. Any view rejects it by its media type.
   */
  static byte[] amongCopies(Place place) {
    return ("Kafka's record " + place + " is a dead letter").getBytes(UTF_8);
  }
}
