package io.parley.app.sink;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A target has not taken what was sent, or may not have. */
public final class TargetException extends Exception {
  private static final long serialVersionUID = 1;

  public enum Kind {
    /**
     * The target fails, perhaps only for one entry. The message must not quote an entry, because it
     * is stored, and erasures do not reach it.
     */
    OUTAGE,
    /** The target will not take one of the entries. */
    REFUSED,
    /**
     * Something has changed since the page was read, as when another node has moved the cursor. The
     * caller opens the target again.
     */
    OVERTAKEN,
    /**
     * A table has lost rows that were delivered before the sink was rewound to a later start, as
     * after the table was dropped. The caller must fill it again from the sink's earliest start.
     */
    EMPTIED
  }

  private final Kind kind;
  private final Duration retryAfter;
  private final String summary;

  public TargetException(
      Kind kind, String message, Duration retryAfter, @Nullable Throwable cause) {
    this(kind, message, message, retryAfter, cause);
  }

  private TargetException(
      Kind kind, String summary, String message, Duration retryAfter, @Nullable Throwable cause) {
    super(message, cause);
    this.summary = summary;
    this.kind = kind;
    this.retryAfter = retryAfter;
  }

  public TargetException(Kind kind, String message) {
    this(kind, message, Duration.ZERO, null);
  }

  public static TargetException outage(String message, @Nullable Throwable cause) {
    return new TargetException(Kind.OUTAGE, message, Duration.ZERO, cause);
  }

  /** A refusal, whose message may quote the entry. Its summary must not. */
  public static TargetException refused(String summary, String message, @Nullable Throwable cause) {
    return new TargetException(Kind.REFUSED, summary, message, Duration.ZERO, cause);
  }

  /** The message without any words that may quote an entry. */
  public String summary() {
    return summary;
  }

  public Kind kind() {
    return kind;
  }

  /** How long the target has asked to be left alone; zero if it has not. */
  public Duration retryAfter() {
    return retryAfter;
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
