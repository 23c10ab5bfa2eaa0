package io.parley.replica.internal.lane;

import io.parley.replica.WriteBatch;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The marks of one request that this node has.
 *
 * @param attempts the first one first
 */
record Marks(List<MarkCell> attempts, List<MarkCell> corrections) {

  /** Two marks share an ordinal only if a message was doubled, and its node lost its database. */
  private static final Comparator<MarkCell> ORDER =
      Comparator.comparingInt(MarkCell::attempt)
          .thenComparingLong(MarkCell::timestamp)
          .thenComparing(MarkCell::origin);

  static List<MarkCell> live(WriteBatch batch, String lane) {
    return batch.named(MarkCell.KIND, lane).stream().filter(MarkCell::live).toList();
  }

  /** Selects one request's among the live marks of a lane. */
  static Marks of(List<MarkCell> marks, long number) {
    List<MarkCell> own =
        marks.stream().filter(one -> one.number() == number).sorted(ORDER).toList();
    return new Marks(
        own.stream().filter(one -> one.attempt() != MarkCell.CORRECTION).toList(),
        own.stream().filter(one -> one.attempt() == MarkCell.CORRECTION).toList());
  }

  /**
   * The last attempt before an ordinal that has applied anything. Empty if there is none, or if the
   * mark of a later attempt is missing, whose copies would count instead.
   */
  Optional<MarkCell> lastApplied(int before) {
    return attempts.reversed().stream()
        .filter(MarkCell::hasApplied)
        .findFirst()
        .filter(last -> IntStream.range(last.attempt(), before).allMatch(this::has));
  }

  private boolean has(int ordinal) {
    return attempts.stream().anyMatch(one -> one.attempt() == ordinal);
  }

  /** The mark whose node corrects the counters. */
  MarkCell last() {
    return attempts.isEmpty() ? corrections.getLast() : attempts.getLast();
  }
}
