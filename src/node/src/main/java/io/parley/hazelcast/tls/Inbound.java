package io.parley.hazelcast.tls;

import java.util.BitSet;

/**
 * What authenticates the messages that arrive by one connection: its postmark, and a replay window.
 * Each message number is accepted once (RFC 4303, section 3.4.3). Thread-safe.
 */
public final class Inbound {
  /** Two threads send, so one message may overtake some others. */
  public static final int WINDOW = 4096;

  private final Postmark postmark = new Postmark();

  /** A ring that says which of the {@link #WINDOW} numbers up to {@link #highest} were accepted. */
  private final BitSet taken = new BitSet(WINDOW);

  private long highest;

  /** What the connection writes into the messages that it receives. */
  public Postmark postmark() {
    return postmark;
  }

  /**
   * Accepts a message number. Returns false if it is a duplicate or older than the window.
   *
   * @param number from 1
   */
  public synchronized boolean take(long number) {
    if (number < 1 || number <= highest - WINDOW) {
      return false;
    }
    if (number > highest) {
      // The window moves forward, and the bits that it reuses must be cleared: all at once after a
      // jump of a whole window, or else one by one in the loop.
      if (number - highest >= WINDOW) {
        taken.clear();
      }
      for (long passed = highest + 1; number - highest < WINDOW && passed <= number; passed++) {
        taken.clear(place(passed));
      }
      highest = number;
    } else if (taken.get(place(number))) {
      return false;
    }
    taken.set(place(number));
    return true;
  }

  private static int place(long number) {
    return (int) (number % WINDOW);
  }
}
