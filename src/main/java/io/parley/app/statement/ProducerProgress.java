package io.parley.app.statement;

import io.parley.app.view.EventTime;
import java.time.Instant;
import java.util.Optional;

/**
 * The register in which a stream's producer may say how far it has come, so that a closing can warn
 * of events that are still on their way. Its value is a JSON object with two times.
 */
public final class ProducerProgress {
  /** The stream has the producer's events from before this time. */
  public static final String UNTIL = "completeUntil";

  /** After this time the producer counts as behind, and may hold events of any period. */
  public static final String DUE = "nextDue";

  private ProducerProgress() {}

  public static String registerOf(String stream) {
    return "producers/" + stream;
  }

  /** Empty also for a value of another form, because users may have had the name before. */
  public static Optional<String> warning(String stream, byte[] value, long periodEnd, long now) {
    try {
      return Records.read(
          value,
          json -> {
            Instant until = Instant.parse(Records.name(json, UNTIL));
            Instant due = Instant.parse(Records.name(json, DUE));
            boolean overdue = EventTime.micros(due) < now;
            boolean behind = overdue || EventTime.micros(until) < periodEnd;
            return Optional.of(
                    "the producer of stream \"%s\" %s%s, so events may still follow in a supplement. See the register %s"
                        .formatted(
                            stream,
                            overdue ? "has been overdue since " + due + " and " : "",
                            until.equals(Instant.EPOCH)
                                ? "has not caught up yet"
                                : "is complete only until " + until,
                            registerOf(stream)))
                .filter(text -> behind);
          });
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
