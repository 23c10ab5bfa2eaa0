package io.parley.replica.internal;

/** Where the statements of views are in the log. */
public final class StatementStreams {
  /** The view's name follows it. */
  public static final String PREFIX = "_statements.";

  /** Marks a node's own entries in these streams. No user or token can have this name. */
  public static final String WRITER = "parley:statements";

  private StatementStreams() {}

  public static String of(String view) {
    return PREFIX + view;
  }

  /** Whether a name or pattern lies within these streams. */
  public static boolean includes(String name) {
    return name.startsWith(PREFIX);
  }
}
