package io.parley.gossip.internal.recovery;

/**
 * Decides when a message to a peer may be sent again: once it is known to be lost, or after a
 * timeout that grows with the peer's delay and with each repetition. See {@link RoundTrips}.
 */
public final class Retry {
  private final RoundTrips trips;
  private final String peer;

  /** Whether the message was sent and has not had its effect yet. */
  private boolean outstanding;

  /** The beginning of the present wait, in which no copy has had an effect or proved to be lost. */
  private long since;

  /** When the latest copy was sent. All times are this node's elapsed time in microseconds. */
  private long sent;

  /** The latest copy's {@link RoundTrips#stamp}, which orders it among the digests to the peer. */
  private long stamp;

  private long timeout;

  public Retry(RoundTrips trips, String peer) {
    this.trips = trips;
    this.peer = peer;
  }

  /** Records that the message is sent, for the first time or again. */
  public void sent() {
    sent = trips.now();
    // If an earlier copy may still be on its way, the wait goes on. It counts from the last digest
    // that the peer has answered, if that is later. Otherwise the wait begins anew.
    since = outstanding && !isConfirmed() ? Math.max(since, trips.confirmed(peer)) : sent;
    outstanding = true;
    stamp = trips.stamp();
    // Waiting for half of the time that has passed in vain makes the timeout grow with each
    // repetition.
    timeout = Math.max(2 * trips.delay(peer), Math.min((sent - since) / 2, RoundTrips.MAX_MICROS));
  }

  /** Records that the message has had its effect, so that nothing is pending. */
  public void done() {
    outstanding = false;
  }

  /** As {@link #isPending(long, long)}, with no shortest timeout. */
  public boolean isPending(long pause) {
    return isPending(pause, 0);
  }

  /**
   * Whether it is too early to send the message again. If it is overdue, the peer gets a probe.
   *
   * @param pause how long to wait even if it is known to be lost
   * @param shortestTimeout how long to wait otherwise, even on a fast network
   */
  public boolean isPending(long pause, long shortestTimeout) {
    if (!outstanding) {
      return false;
    }
    long waited = trips.now() - sent;
    if (isConfirmed()) {
      return waited < pause;
    }
    // A probe's response would show that the message is lost, and so end the wait early.
    if (trips.now() - since >= LossRecovery.LOST_MICROS || waited < shortestTimeout) {
      trips.doubt(peer);
    }
    return waited < Math.max(pause, shortestTimeout)
        || waited < Math.max(timeout, 2 * trips.measured(peer));
  }

  /** Whether the peer has responded to a later message, so that this one was handled or is lost. */
  private boolean isConfirmed() {
    return trips.confirmed(peer) > stamp;
  }
}
