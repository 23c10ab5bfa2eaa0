package io.parley.persistence.admin;

import java.util.Set;

/**
 * One API call in the audit log, or several similar calls within a second.
 *
 * @param id the event's number, from 1, or 0 if it is not stored yet
 * @param micros the time of the call, in microseconds since the epoch
 * @param caller the user's name, or empty if it is unknown; at most {@link #MAX_CALLER_CHARS}
 * @param sender the address that the call came from
 * @param status the HTTP status of the response
 * @param times how many calls the event stands for
 */
public record StoredEvent(
    long id,
    long micros,
    String caller,
    String sender,
    String method,
    String path,
    int status,
    long times) {
  /** Longest name of a caller that is kept. */
  public static final int MAX_CALLER_CHARS = 200;

  /** Statuses of calls that were refused because of who made them, or how. */
  public static final Set<Integer> REFUSALS = Set.of(401, 403, 421, 429);

  /** The prefix for a user name that was not authenticated. No real name starts with it. */
  public static final String UNPROVED = "?";

  /** Stands for a field in which the calls of one event differ. */
  public static final String OTHERS = "…";

  private static final int MAX_SENDER_CHARS = 64;
  private static final int MAX_METHOD_CHARS = 32;
  private static final int MAX_PATH_CHARS = 500;

  /** Truncates fields that are too long. */
  public StoredEvent {
    caller = cut(caller, MAX_CALLER_CHARS);
    sender = cut(sender, MAX_SENDER_CHARS);
    method = cut(method, MAX_METHOD_CHARS);
    path = cut(path, MAX_PATH_CHARS);
  }

  /** A text as every database can store it, in at most {@code max} chars. */
  static String cut(String text, int max) {
    // PostgreSQL cannot store NUL characters.
    String kept = text.replace('\0', '\ufffd');
    if (kept.length() <= max) {
      return kept;
    }
    // Leave room for the ellipsis, and do not split a surrogate pair.
    int end = Character.isLowSurrogate(kept.charAt(max - 1)) ? max - 2 : max - 1;
    return kept.substring(0, end) + "…";
  }

  /** Whether this caller was not authenticated. */
  public static boolean isStranger(String caller) {
    return caller.isEmpty() || caller.startsWith(UNPROVED) || caller.equals(OTHERS);
  }

  /** Whether the call was refused because of who made it, or how. */
  boolean isRefusal() {
    return REFUSALS.contains(status);
  }
}
