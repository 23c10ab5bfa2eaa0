package io.parley.persistence.index;

/** Sequences of one log, including {@code from} and excluding {@code to}. */
record Range(long from, long to) {
  long size() {
    return to - from;
  }
}
