package io.parley.replica.internal.stream;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where the statements of views, and the notices of their thresholds, are in the log. Only nodes
 * write to these streams, and their entries are no events.
 */
public final class StatementStreams {
  /** The view's name follows it. */
  public static final String PREFIX = "_statements.";

  /** As {@link #PREFIX}, for notices. It is as long, so the same names of views fit. */
  public static final String NOTICES = "_thresholds.";

  /**
   * Has the manifests of sites. No view can have its name, and its prefix keeps users, views and
   * links away from it.
   */
  public static final String MANIFESTS = PREFIX + "_manifests";

  /** Marks a node's own entries in these streams. No user or token can have this name. */
  public static final String WRITER = "parley:statements";

  private StatementStreams() {}

  public static String of(String view) {
    return PREFIX + view;
  }

  public static String ofNotices(String view) {
    return NOTICES + view;
  }

  /** Whether a name or pattern lies within these streams. */
  public static boolean includes(String name) {
    return holdsStatements(name) || holdsNotices(name);
  }

  /** An erasure spares statements, but not notices. */
  public static boolean holdsStatements(String name) {
    return name.startsWith(PREFIX);
  }

  public static boolean holdsNotices(String name) {
    return name.startsWith(NOTICES);
  }

  /** What one of these streams holds, for messages. */
  public static String contentOf(String name) {
    return holdsNotices(name) ? "notices" : "statements";
  }

  /** Whether a pattern can match one of these streams, even if only by a wildcard. */
  public static boolean overlaps(String pattern) {
    return includes(pattern) || pattern.startsWith("*.") || pattern.equals("**");
  }

  /**
   * Whether a stream is one of these, and none of the patterns asks for it explicitly. For example,
   * {@code _statements.*} asks for {@code _statements.sales}, but {@code **} does not.
   */
  public static boolean isUnnamed(String stream, List<String> patterns) {
    return includes(stream)
        && patterns.stream().noneMatch(one -> includes(one) && Patterns.covers(one, stream));
  }

  /**
   * Whether consumers must not get an entry: a manifest, or what a user wrote into these streams,
   * as earlier releases allowed.
   */
  public static boolean isHidden(String stream, boolean hasBody, @Nullable String writer) {
    return stream.equals(MANIFESTS) || (hasBody && includes(stream) && !WRITER.equals(writer));
  }
}
