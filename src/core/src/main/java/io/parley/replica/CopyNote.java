package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.replica.internal.dedup.CopyRule;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.stream.Corrections;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the original of an entry that a node has written again. The note is stored as text in the
 * copy's {@link EntryAttributes#copyOf}, in the form of {@link #toString}.
 *
 * <p>A node writes an entry again when it gives up its side of a fork, and when it corrects
 * timestamps that were too far ahead ({@link Reissue}). The copy has another origin and timestamp,
 * but is still the same event. The note lets others treat it so: for example, {@link CopyRule}
 * judges the copy's age by the original's timestamp.
 *
 * @param timestamp the original's, in microseconds since the epoch. Both sides of a fork use the
 *     same origin and sequences, so only the timestamp tells which side the original was on
 */
public record CopyNote(Origin origin, long sequence, long timestamp) {
  private static final Pattern TEXT = Pattern.compile("(\\S+)/(\\d+) at (\\S+)");

  /**
   * Parses an entry's note. The result is empty if the entry has none, or if the text is malformed,
   * so a bad note never makes a reader fail.
   */
  public static Optional<CopyNote> in(Entry copy) {
    Matcher text = TEXT.matcher(Objects.requireNonNullElse(copy.attributes().copyOf(), ""));
    if (!text.matches()) {
      return Optional.empty();
    }
    try {
      long sequence = Long.parseLong(text.group(2));
      // This throws for a sequence that no log can have, and the note then counts as malformed.
      // Sequences begin at 0 and versions at 1, so the entry's version is at least sequence + 1.
      // Callers can thus add to the sequence without an overflow.
      Checks.version(sequence + 1, 1);
      Duration time = Duration.between(Instant.EPOCH, Instant.parse(text.group(3)));
      return Optional.of(
          new CopyNote(Origin.parse(text.group(1)), sequence, TimeUnit.MICROSECONDS.convert(time)));
    } catch (IllegalArgumentException | DateTimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Whether a copy of this entry would be another event than the entry is.
   *
   * <p>An entry without an id is known by the place in its note, or else by its own. A note names
   * only the entry that was copied. So if a sale moves from log A to B, and then to C, it is known
   * by its place in A until the second move, and by its place in B afterwards. A void of the sale
   * then no longer applies, and a sink gives it another message id.
   *
   * @since 1.2.0
   */
  public static boolean losesEvent(Entry entry) {
    // A sink knows a correction by its place too, although it has an id.
    return entry.attributes().copyOf() != null
        && (entry.header().identity() == null
            || Corrections.isCorrection(entry.mediaType(), entry.attributes().writer()));
  }

  @Override
  public String toString() {
    return origin + "/" + sequence + " at " + Instant.EPOCH.plus(timestamp, ChronoUnit.MICROS);
  }
}
