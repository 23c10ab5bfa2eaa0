package io.parley.replica;

import io.parley.crdt.InvalidInputException;
import io.parley.replica.internal.field.Checks;

/**
 * An entry that a consumer group has failed to handle. After too many tries it is <b>parked</b>:
 * the group goes on without it, until someone replays or discards it.
 *
 * @param time when it last failed, in microseconds since the epoch; 0 if that is unknown
 * @param parked whether the group goes on without it
 */
public record FailedEntry(EntryRef ref, int tries, String error, long time, boolean parked) {
  public static final int MAX_ERROR_CHARS = 200;

  /** Refuses values out of bounds with an {@link InvalidInputException}. */
  public FailedEntry {
    Checks.range("tries", tries, 1, Integer.MAX_VALUE);
    Checks.text("error", error, MAX_ERROR_CHARS);
  }

  /** Cuts any error to one short line, because a failure must not be refused for its message. */
  public static FailedEntry of(EntryRef ref, int tries, String error, long time, boolean parked) {
    StringBuilder line = new StringBuilder();
    error
        .codePoints()
        .limit(MAX_ERROR_CHARS)
        .map(
            c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? ' ' : c)
        .forEach(line::appendCodePoint);
    return new FailedEntry(
        ref, tries, line.isEmpty() ? "no message" : line.toString(), time, parked);
  }

  static FailedEntry read(FieldReader in) {
    return new FailedEntry(
        EntryRef.read(in),
        Checks.range("tries", in.natural(), 1, Integer.MAX_VALUE),
        in.name(),
        in.natural(),
        in.flag());
  }

  void write(FieldWriter to) {
    ref.write(to).number(tries).text(error).number(time).flag(parked);
  }
}
