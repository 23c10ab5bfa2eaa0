package io.parley.replica.internal.kind;

/**
 * A named, replicated definition, such as a view's.
 *
 * @param kind what it defines, such as {@code view}
 * @param time of its write, in microseconds since the epoch
 */
public record Definition(String kind, String name, String json, long time) {

  /** The limit of {@link #json} in UTF-8. */
  public static final int MAX_BYTES = 32 * 1024;
}
