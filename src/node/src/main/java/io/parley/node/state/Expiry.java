package io.parley.node.state;

/**
 * When a value expires, in the form that the caller gave. A duration is turned into a time only
 * when the write is staged, so that a retry counts as the same request. All numbers are
 * microseconds.
 */
public sealed interface Expiry {
  Expiry NEVER = new At(0);

  /** The expiry time of a value that is written now; 0 for never. */
  long time(long now);

  /**
   * Returns a text by which a retry is recognised as the same request. It must stay the same in
   * every release.
   */
  String text();

  /** A fixed time. */
  record At(long micros) implements Expiry {
    @Override
    public long time(long now) {
      return micros;
    }

    @Override
    public String text() {
      return "at " + micros;
    }
  }

  /** A duration from the write. */
  record After(long micros) implements Expiry {
    @Override
    public long time(long now) {
      return now + micros;
    }

    @Override
    public String text() {
      return "after " + micros;
    }
  }
}
