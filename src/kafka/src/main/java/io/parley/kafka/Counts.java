package io.parley.kafka;

import io.parley.app.view.rows.Bytes;

/**
 * How many records have counted as events, were dropped as repeats, or became {@link DeadLetter}s.
 * Records that a view skips are in none of the counts.
 */
record Counts(long events, long repeats, long deadLetters) {
  static final Counts NONE = new Counts(0, 0, 0);
  static final Counts EVENT = new Counts(1, 0, 0);
  static final Counts REPEAT = new Counts(0, 1, 0);
  static final Counts DEAD_LETTER = new Counts(0, 0, 1);

  Counts plus(Counts other) {
    return new Counts(
        events + other.events, repeats + other.repeats, deadLetters + other.deadLetters);
  }

  Bytes.Writer write(Bytes.Writer out) {
    return out.natural(events).natural(repeats).natural(deadLetters);
  }

  static Counts read(Bytes.Reader in) {
    return new Counts(in.natural(), in.natural(), in.natural());
  }
}
