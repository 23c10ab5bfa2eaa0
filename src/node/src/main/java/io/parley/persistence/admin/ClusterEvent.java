package io.parley.persistence.admin;

import java.util.Objects;

/**
 * Something that happened to this node or to one that it knows, in a sentence for people.
 *
 * @param id the event's number, from 1, or 0 if it is not stored yet
 * @param micros when this node noticed it, microseconds since the epoch
 * @param node the id of the node that it happened to
 * @param text at most {@link #MAX_TEXT_CHARS}
 */
public record ClusterEvent(long id, long micros, Kind kind, String node, String text) {
  /** Longest sentence that is kept. */
  public static final int MAX_TEXT_CHARS = 500;

  /** How much it matters. */
  public enum Severity {
    INFO,
    WARNING,
    ERROR
  }

  /** What happened. Databases store these names, so never reuse one. */
  public enum Kind {
    STARTED(Severity.INFO),
    /** A clean stop. A killed node leaves no such event. */
    STOPPED(Severity.INFO),
    READY(Severity.INFO),
    NOT_READY(Severity.ERROR),
    /** Heard of for the first time since this node started. */
    JOINED(Severity.INFO),
    /** The node is no longer a cluster member. */
    LEFT(Severity.WARNING),
    /** The node is a member, but has been silent for a while. */
    SILENT(Severity.WARNING),
    BACK(Severity.INFO),
    REMOVED(Severity.INFO),
    CLOCK_WRONG(Severity.WARNING),
    CLOCK_RIGHT(Severity.INFO),
    FORK(Severity.ERROR),
    /** The node speaks another protocol. */
    INCOMPATIBLE(Severity.ERROR),
    INCARNATION(Severity.WARNING);

    private final Severity severity;

    Kind(Severity severity) {
      this.severity = severity;
    }

    /** How much it matters. */
    public Severity severity() {
      return severity;
    }
  }

  /** Cuts a text that is too long. */
  public ClusterEvent {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(node, "node");
    text = StoredEvent.cut(text, MAX_TEXT_CHARS);
  }
}
