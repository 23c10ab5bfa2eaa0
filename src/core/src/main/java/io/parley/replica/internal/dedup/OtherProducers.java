package io.parley.replica.internal.dedup;

import io.parley.replica.Entry;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.Producer;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one user's sequence numbers from making another user's appends count as duplicates.
 *
 * <p>A <b>source</b> is the name under which a producer numbers its entries, and any user can name
 * any source. The {@link Identity#hash} of a source and number does not include the stream. So if
 * Ann appends number 7 of the source {@code till} to {@code ann.sales}, and Bob then appends number
 * 7 of {@code till} to {@code bob.sales}, both entries have the same identity. Without this class,
 * Bob's append would be refused because of an entry in a stream that he may not even read.
 *
 * <p>Two entries are of <b>different producers</b> only if both their streams and their writers
 * differ. An equal stream means the same producer, so that a producer which gets a new login still
 * has its retries recognised. Ids need no such rule, because their hashes include the stream.
 */
public final class OtherProducers {
  private OtherProducers() {}

  /**
   * Whether a stored entry with the new one's identity is known to be of a different producer. An
   * entry's writer is part of its body, so if the body is gone, the index of numbers decides.
   */
  public static boolean wrote(Entry stored, NewEntry next, LogIndex index) {
    if (stored.stream().equals(next.stream())) {
      return false;
    }
    return stored.hasBody()
        ? differ(next.attributes().writer(), stored.attributes().writer())
        : holdNumberAlone(next, index);
  }

  /**
   * Whether the new entry's number has been used by other producers only, and never by its own. The
   * caller must already know that someone has used the number.
   *
   * <p>This is for a number whose earlier entry has lost its body or was cut, so that its writer
   * cannot be read. The index still has the used numbers of each writer and each stream ({@link
   * Producer}). If the index cannot tell who used the number, the result is false, because the new
   * entry may then be a retry.
   */
  public static boolean holdNumberAlone(NewEntry next, LogIndex index) {
    String writer = next.attributes().writer();
    Identity number = next.attributes().identity();
    String source = number == null ? null : number.source();
    // Without the marker, the index has only the source's numbers as a whole, as an older release
    // stored them, and does not know their writers.
    if (writer == null
        || number == null
        || source == null
        || !index.hasSequence(Producer.marker(source), 1)) {
      return false;
    }
    // When the index set the marker, it filed all numbers used until then under the writer null.
    // Any of those may have been this producer's own.
    return !isOwn(next, index)
        && !index.hasSequence(Producer.source(Producer.id(source, null)), number.sequence());
  }

  /** Whether the new entry's writer, or anyone in its stream, is known to have used its number. */
  public static boolean isOwn(NewEntry next, LogIndex index) {
    Identity number = Objects.requireNonNull(next.attributes().identity());
    String source = Objects.requireNonNull(number.source());
    return Stream.of(
            Producer.id(source, next.attributes().writer()),
            Producer.ofStream(source, next.stream()))
        .anyMatch(id -> index.hasSequence(Producer.source(id), number.sequence()));
  }

  /**
   * Whether two stored entries with one identity are known to be of different producers, so that a
   * feed delivers both. It is false if either has lost its body, and with it its writer.
   */
  public static boolean areApart(Entry one, Entry other) {
    return !one.stream().equals(other.stream())
        && differ(one.attributes().writer(), other.attributes().writer());
  }

  private static boolean differ(@Nullable String one, @Nullable String other) {
    return one != null && other != null && !one.equals(other);
  }
}
