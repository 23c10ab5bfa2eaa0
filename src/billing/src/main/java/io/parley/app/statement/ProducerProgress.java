package io.parley.app.statement;

import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The register in which a stream's producer may say how far it has come, so that a closing can warn
 * of events that are still on their way. Its value is a JSON object with two times.
 */
public final class ProducerProgress {
  /** A register's name is this, followed by its stream. */
  public static final String PREFIX = "producers/";

  /** The stream has the producer's events from before this time. */
  public static final String UNTIL = "completeUntil";

  /** After this time the producer counts as behind, and may hold events of any period. */
  public static final String DUE = "nextDue";

  /** The number of records that the producer could not deliver. */
  public static final String DEAD_LETTERS = "deadLetters";

  /** The time of the latest such record for which the stream has no rejected entry either. */
  public static final String UNACCOUNTED = "lastUnaccounted";

  private ProducerProgress() {}

  public static String registerOf(String stream) {
    return PREFIX + stream;
  }

  /**
   * The warnings that a register's value gives for a period. A value of another form gives none,
   * because a user may have a register of this name for another purpose.
   */
  public static Stream<Warning> warnings(String stream, byte[] value, Period period, long now) {
    return Stream.concat(
        read(value, json -> behind(stream, json, period, now)).stream(),
        deadLetters(stream, value, period.start()).stream());
  }

  private static Optional<Warning> read(
      byte[] value, Function<JsonObject, Optional<Warning>> form) {
    try {
      return Records.read(value, form);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Optional<Warning> behind(String stream, JsonObject json, Period period, long now) {
    Instant until = Instant.parse(Records.name(json, UNTIL));
    Instant due = Instant.parse(Records.name(json, DUE));
    boolean overdue = EventTime.micros(due) < now;
    String text =
        "the producer of stream \"%s\" %s%s, so events may still follow in a supplement. See the register %s"
            .formatted(
                stream,
                overdue ? "has been overdue since " + due + " and " : "",
                until.equals(Instant.EPOCH)
                    ? "has not caught up yet"
                    : "is complete only until " + until,
                registerOf(stream));
    return Optional.of(new Warning("producer-behind", text))
        .filter(_ -> overdue || EventTime.micros(until) < Math.min(now, period.end()));
  }

  /**
   * Warns of dead letters that may belong to a period, although its account lacks them. If the
   * register has only their number, they may be of any period.
   */
  public static Optional<Warning> deadLetters(String stream, byte[] value, long periodStart) {
    Warning warning =
        new Warning(
            "producer-dead-letters",
            "the producer of stream \"%s\" has dead letters that may belong to this period, and are in no account. See the register %s, and count them with the producer's command wait PERIOD"
                .formatted(stream, registerOf(stream)));
    return read(
        value,
        json ->
            Optional.of(warning)
                .filter(_ -> json.containsKey(UNTIL) && hasDeadLetters(json, periodStart)));
  }

  private static boolean hasDeadLetters(JsonObject json, long since) {
    // A last time of 0 means that no record is unaccounted, so the bound is at least 1.
    return json.containsKey(UNACCOUNTED)
        ? EventTime.micros(Instant.parse(Records.name(json, UNACCOUNTED))) >= Math.max(1, since)
        : json.getInt(DEAD_LETTERS, 0) != 0;
  }
}
