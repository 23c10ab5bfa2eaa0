package io.parley.node.state;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.persistence.IdempotentAnswer;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The result of an append.
 *
 * @param first the sequence of the first entry
 * @param count the number of entries, from 1
 * @param timestamp of the first entry, microseconds since the epoch
 */
public record Appended(Origin origin, long first, long count, long timestamp) {
  static Appended of(IdempotentAnswer answer) {
    return new Appended(answer.origin(), answer.first(), answer.count(), answer.timestamp());
  }

  IdempotentAnswer under(String key, Hash request, long now) {
    return new IdempotentAnswer(key, request, origin, first, count, timestamp, now);
  }

  /** The sequence of the last entry. */
  public long last() {
    return first + count - 1;
  }

  /**
   * Splits this into one result per entry. One commit gives its writes consecutive timestamps, as
   * {@link io.parley.crdt.HybridClock#tick} says.
   */
  public List<Appended> each() {
    return LongStream.range(0, count)
        .mapToObj(i -> new Appended(origin, first + i, 1, timestamp + i))
        .toList();
  }
}
