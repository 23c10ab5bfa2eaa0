package io.parley.entry;

import io.parley.replica.CopyNote;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Corrections;
import io.parley.retention.internal.Originals;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Where and when an entry's event was first appended. */
public final class FirstWrite {
  /** The earliest time that the API can show, in microseconds since the epoch. */
  public static final long MIN_TIME = micros("0001-01-01T00:00:00Z");

  /** Every time is before this one. */
  public static final long MAX_TIME = micros("9999-12-31T00:00:00Z");

  private FirstWrite() {}

  private static long micros(String time) {
    return TimeUnit.SECONDS.toMicros(Instant.parse(time).getEpochSecond());
  }

  /** The site that an entry came from; null for the cluster's own entries. */
  public static @Nullable String site(Entry entry) {
    Provenance from = entry.attributes().from();
    if (from != null) {
      return from.site();
    }
    // A sale stays with its site when headquarters replaces it.
    return Corrections.isCorrection(entry.mediaType(), entry.attributes().writer())
        ? CorrectionBody.in(entry).map(CorrectionBody::site).orElse(null)
        : null;
  }

  /**
   * Returns when the event was first appended, in microseconds, by the clock of the cluster that
   * did so. For an entry that was written again or came from a site, that is the time of its
   * original. The result is clamped to the times that the API can show.
   */
  public static long time(Entry entry) {
    Provenance from = entry.attributes().from();
    long time = entry.timestamp();
    if (from != null) {
      time = from.time();
    } else if (entry.attributes().copyOf() != null) {
      time = CopyNote.in(entry).map(CopyNote::timestamp).orElse(time);
    }
    return Math.max(MIN_TIME, Math.min(MAX_TIME - 1, time));
  }

  /** An entry as if it were written at another time. */
  public static Entry at(Entry entry, long time) {
    return entry.at(new Stamp(entry.origin(), entry.version(), time));
  }

  /**
   * Returns a copy from another cluster as if it were written at the time of its original; empty
   * for other entries. Unlike {@link #time}, that time is converted to this cluster's clock.
   */
  public static Optional<Entry> of(Entry copy) {
    return Originals.firstWritten(copy).map(time -> at(copy, time));
  }
}
