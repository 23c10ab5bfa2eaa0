package io.parley.gossip.internal.clock;

import io.parley.gossip.ClockReading;
import io.parley.gossip.internal.peer.Peers;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The greatest timestamp that this node accepts (I5). Normally that is {@code maxAhead} after its
 * time, which keeps out the writes of a node whose clock is fast.
 *
 * <p>That rule alone fails if all clocks step back, say from 12:00 to 11:00. Timestamps never go
 * back, so new writes still get 12:00, and the nodes would refuse each other's for an hour. The
 * limit therefore has a <b>floor</b>, which never falls. With a {@code maxAhead} of one minute,
 * three things raise it:
 *
 * <ol>
 *   <li>While a majority of clocks agree, it follows the normal limit. So it is 12:01 at the step.
 *   <li>It is at least the greatest <b>shared</b> timestamp: one that this node has accepted from
 *       another, or that most live nodes have reached. The floor is not stored, so this is how a
 *       node that restarts at 11:05 gets back to 12:00.
 *   <li>The next writes have timestamps just above the shared one, so it goes on rising to 12:01.
 *       It rises no faster than time passes. Otherwise one fast clock could write 50 seconds ahead,
 *       which is accepted and so shared, then 100 seconds ahead, and so on without end.
 * </ol>
 */
public final class TimestampLimit {
  /**
   * A timestamp beyond the limit that a peer has sent, and in which round. The cell was not
   * accepted, but it shows that the peer holds that timestamp.
   */
  private record Refused(long timestamp, long round) {}

  private final long maxAhead;
  private final Clocks clocks;
  private final Peers peers;
  private final Map<String, Refused> refusedByPeer = new TreeMap<>();

  /** The limit stays at least this high when the clocks step back. It never falls. */
  private long floor;

  /** The greatest shared timestamp so far. */
  private long shared;

  /** The elapsed time at the last {@link #advance}. */
  private long elapsed;

  /**
   * A recent write here, by which this node learns how far its peers' timestamps have got. Peers
   * report versions and not timestamps, but one that reports this write's version holds its
   * timestamp. The same write is tracked until its timestamp is shared, because under load the
   * peers' reports always lag behind the latest write.
   */
  private @Nullable OriginState trackedWrite;

  public TimestampLimit(long maxAhead, Clocks clocks, Peers peers) {
    this.maxAhead = maxAhead;
    this.clocks = clocks;
    this.peers = peers;
  }

  /** The limit, in microseconds since the epoch. */
  public long get() {
    return Math.max(floor, after(clocks.time()));
  }

  /** Call after each reading of the clocks. */
  public void advance(ClockReading now) {
    // Move towards maxAhead after the shared timestamp, by at most the time that has passed.
    floor += Math.max(0, Math.min(now.elapsed() - elapsed, after(shared) - floor));
    elapsed = now.elapsed();
    // The floor never falls, so a clock that no majority confirms must not raise it.
    if (clocks.hasMajority()) {
      floor = get();
    }
  }

  /** Adds {@code maxAhead} without overflowing. */
  private long after(long time) {
    return Math.min(time, Long.MAX_VALUE - maxAhead) + maxAhead;
  }

  /** Records that a peer has sent a timestamp beyond the limit. */
  public void received(String peer, long timestamp, long round) {
    refusedByPeer.put(peer, new Refused(timestamp, round));
  }

  /** Forgets timestamps that are no longer sent, because they may have been restamped. */
  public void round(long round, int staleRounds) {
    refusedByPeer.values().removeIf(refused -> round - refused.round() >= staleRounds);
  }

  /**
   * Raises the floor to the shared timestamps. Call it in each round, and after {@link #received}.
   */
  public void update(ReplicaState state, List<String> live) {
    // The origins come with the latest write first. Another node's write has passed the limit here
    // before, so it is shared. This node's own writes prove nothing, as its clock may be wrong.
    List<OriginState> latest = state.latestWritten();
    latest.stream()
        .filter(one -> !one.origin().node().equals(state.current().node()))
        .findFirst()
        .ifPresent(one -> share(one.timestamp()));
    OriginState newest = latest.isEmpty() ? state.of(state.current()) : latest.get(0);
    if (trackedWrite == null
        || trackedWrite.timestamp() <= shared
        || isRestamped(trackedWrite, state)) {
      trackedWrite = newest;
    }
    if (!live.isEmpty()) {
      List<Long> reached =
          Stream.concat(Stream.of(newest.timestamp()), live.stream().map(this::reachedBy))
              .sorted(Comparator.reverseOrder())
              .toList();
      // In descending order, this is the greatest timestamp that more than half of the nodes hold.
      share(reached.get(reached.size() / 2));
    }
  }

  /**
   * Whether the write has since got an earlier timestamp. A peer that reports its version then does
   * not hold the timestamp that is tracked, so another write must take its place.
   */
  private static boolean isRestamped(OriginState earlier, ReplicaState state) {
    return state.of(earlier.origin()).timestamp() < earlier.timestamp();
  }

  /** The greatest timestamp that a peer is known to hold. */
  public long reachedBy(String peer) {
    Refused refused = refusedByPeer.get(peer);
    long sent = refused == null ? 0 : refused.timestamp();
    return trackedWrite != null
            && peers.known(peer).get(trackedWrite.origin()) >= trackedWrite.version()
        ? Math.max(sent, trackedWrite.timestamp())
        : sent;
  }

  private void share(long timestamp) {
    shared = Math.max(shared, timestamp);
    floor = Math.max(floor, shared);
  }
}
