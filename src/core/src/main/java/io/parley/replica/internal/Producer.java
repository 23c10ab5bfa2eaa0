package io.parley.replica.internal;

import io.parley.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One writer's use of a source in a stream. A source is the name under which a producer numbers its
 * entries. Any user can name any source, so the index also keeps each writer's numbers apart, under
 * the made-up source names that this class builds.
 *
 * @param id see {@link #id(String, String)}
 */
public record Producer(String id, String stream) {
  private static final int ID_CHARS = 32;

  /**
   * Returns the id of one writer's use of a source. It is a hash, because the index keeps it even
   * after an erasure has removed both names from the log.
   *
   * @param writer null if the entry has none, and for the numbers that were stored before writers
   *     were told apart
   */
  public static String id(String source, @Nullable String writer) {
    String both = source + "\n" + Objects.requireNonNullElse(writer, "");
    return Hash.sha256(both.getBytes(StandardCharsets.UTF_8)).hex().substring(0, ID_CHARS);
  }

  /**
   * Returns an id that stands for all writers of a source in one stream. It cannot equal a real
   * writer's id, because no writer's name has a line break.
   */
  public static String ofStream(String source, String stream) {
    return id(source, "\n" + stream);
  }

  /** The source under which an index has one writer's numbers. No real one has a line break. */
  public static String source(String id) {
    return "\n" + id;
  }

  /**
   * A made-up source that serves as a flag: it has the number 1 once an index tells this source's
   * writers apart. The flag is stored and replicated in the same way as real numbers, so that it
   * accompanies the writers' ranges.
   */
  public static String marker(String source) {
    return "\n\n" + source;
  }
}
