package io.parley.replica;

import io.parley.crdt.Origin;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the original of an entry that was written again; see {@link EntryAttributes#copyOf}. */
public record CopyNote(Origin origin, long sequence, long timestamp) {
  private static final Pattern TEXT = Pattern.compile("(\\S+)/(\\d+) at (\\S+)");

  /** Empty if the entry has no note of this form. */
  public static Optional<CopyNote> in(Entry copy) {
    Matcher text = TEXT.matcher(Objects.requireNonNullElse(copy.attributes().copyOf(), ""));
    if (!text.matches()) {
      return Optional.empty();
    }
    try {
      long sequence = Long.parseLong(text.group(2));
      Checks.version(sequence + 1, 1);
      Duration time = Duration.between(Instant.EPOCH, Instant.parse(text.group(3)));
      return Optional.of(
          new CopyNote(Origin.parse(text.group(1)), sequence, TimeUnit.MICROSECONDS.convert(time)));
    } catch (IllegalArgumentException | DateTimeException e) {
      return Optional.empty();
    }
  }

  @Override
  public String toString() {
    return origin + "/" + sequence + " at " + Instant.EPOCH.plus(timestamp, ChronoUnit.MICROS);
  }
}
