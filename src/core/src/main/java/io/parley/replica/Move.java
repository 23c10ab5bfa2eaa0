package io.parley.replica;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The move of a consumer group's partition from one member to another.
 *
 * @param time when it moved, in microseconds since the epoch
 * @param from the previous owner; null if there was none
 * @param bytes the size of the saved state that the new owner restores
 */
public record Move(
    long time, int partition, @Nullable String from, String to, long bytes, Reason reason) {
  /** Why a partition moves. */
  public enum Reason {
    /** It had no owner. */
    UNOWNED(0),
    /** The new owner joined. */
    JOINED(1),
    /** The previous owner left. */
    LEFT(2),
    /** The previous owner's lease ended. */
    EXPIRED(3),
    /** An administrator assigned it. */
    ASSIGNED(4),
    /** The previous owner had too many. */
    BALANCE(5);

    private final int code;

    Reason(int code) {
      this.code = code;
    }

    private static Reason of(long code) {
      return Stream.of(values())
          .filter(reason -> reason.code == code)
          .findFirst()
          .orElseThrow(
              () -> new IllegalArgumentException("reason: got " + code + ", want a known one"));
    }
  }

  static Move read(FieldReader in) {
    return new Move(
        in.natural(),
        Partitions.read(in),
        in.text(),
        in.name(),
        in.natural(),
        Reason.of(in.natural()));
  }

  void write(FieldWriter out) {
    out.number(time).number(partition).text(from).text(to).number(bytes).number(reason.code);
  }
}
