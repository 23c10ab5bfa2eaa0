package io.parley.replica;

import io.parley.replica.internal.field.Checks;
import org.jspecify.annotations.Nullable;

/**
 * Why an entry has no body. The entry's hash does not cover this, so a peer could make it up. A
 * node therefore checks it against the replicated record of the erasure, expiry or archiving (I19).
 *
 * @param time when that record was written, in microseconds since the epoch
 * @param reason why the entry was erased; null for other causes
 */
public record Absence(Cause cause, long time, @Nullable String reason) {

  public static final int MAX_REASON_CHARS = 500;

  /** The absence that all archived entries share. */
  public static final Absence ARCHIVED = new Absence(Cause.ARCHIVED, 0, null);

  /** What has removed the body. The order of the constants is part of the encoding. */
  public enum Cause {
    ERASED,
    EXPIRED,
    /** No record covers the entry, and no peer has its body. */
    LOST,
    /** The archive has the body. */
    ARCHIVED
  }

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public Absence {
    Checks.atLeast("time", time, 0);
    if (reason != null) {
      Checks.text("reason", reason, MAX_REASON_CHARS);
    }
  }

  /** The canonical bytes. */
  public byte[] encode() {
    int tag =
        switch (cause) {
          case ERASED -> 1;
          case EXPIRED -> 2;
          case LOST -> 3;
          case ARCHIVED -> 4;
        };
    return new CanonicalWriter(tag).number(time).text(reason).toByteArray();
  }

  /** Reads what {@link #encode} wrote, or throws an {@link IllegalArgumentException}. */
  public static Absence decode(byte[] bytes) {
    CanonicalReader in = new CanonicalReader(bytes);
    Cause cause = Cause.values()[Checks.range("cause", in.number(), 1, Cause.values().length) - 1];
    Absence absence = new Absence(cause, in.natural(), in.text());
    in.end();
    return absence;
  }

  /** An upper bound of the encoded size in bytes. A char takes at most 3 bytes in UTF-8. */
  int weight() {
    return 16 + (reason == null ? 0 : 3 * reason.length());
  }
}
