package io.parley.node.monitor;

import io.parley.crdt.VersionVector;
import io.parley.gossip.Peer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds how far a node is behind its peers. Thread-safe.
 *
 * <p>After its start, a node's <em>goal</em> is what its live peers had when it first heard them.
 * Later writes do not count, or a busy cluster would never let it finish. If the goal was far away,
 * the node also waits until its views have read what was fetched. Otherwise it does not wait for
 * them, so that rebuilding a view does not keep the node from being ready.
 *
 * <p>The node stops waiting after two minutes without progress, because the node may be cut off,
 * and a fork or a peer's wrong clock can put the goal out of reach.
 *
 * <p>A node can also fall far behind later, or lose its peers halfway. It then only reports its
 * {@link ReplicaLag}: after a network partition both sides lag, and neither may stop serving.
 */
final class CatchUp {
  /**
   * A node that lacks this many writes is far behind. While it runs, writes that peers have only
   * just reported do not count, because they may be on their way; see {@link #overdue}.
   */
  private static final long FAR = 10_000;

  /**
   * A starting node is also far behind if it lacks this many writes, and at least as many as it
   * has.
   */
  private static final long FAR_IF_NEW = 1_000;

  /** How long a reported write may take to arrive before it counts as overdue, in microseconds. */
  private static final long MOMENT = TimeUnit.SECONDS.toMicros(10);

  private static final long STALLED = TimeUnit.MINUTES.toMicros(2);

  /**
   * @param waiting what a starting node has yet to do, for its status
   */
  record State(Optional<String> waiting, Optional<ReplicaLag> lag) {
    static final State NONE = new State(Optional.empty(), Optional.empty());
  }

  private final ToLongFunction<VersionVector> unread;

  /** For each peer, what it had when this node, having joined, first heard it. */
  private final Map<String, VersionVector> goals = new HashMap<>();

  /** The goal, once the node has reached it with a live peer. Null while it is still fetching. */
  private @Nullable VersionVector fetched;

  /** Whether the goal was ever far away. It is cleared when the views have read up to the goal. */
  private boolean wasFar;

  /** Whether the node has given up waiting. It is never cleared. */
  private boolean stalled;

  /**
   * Whether the node accepted writes and waited for nothing at the last call, as when it has no
   * live peer. For example, n1 starts during a split and serves alone for ten minutes. When the
   * split ends, it gets a goal for the first time. It must stay ready, so those minutes count as a
   * stall.
   */
  private boolean servedAlone;

  private long lastRemaining = -1;

  /** The elapsed time at which the number of remaining writes last changed. */
  private long progressed;

  /** What the peers had reported one to two {@link #MOMENT}s ago. It should be here by now. */
  private VersionVector overdue = VersionVector.EMPTY;

  /** What the peers had reported at {@link #sampled}. It becomes {@link #overdue} next. */
  private VersionVector sample = VersionVector.EMPTY;

  private long sampled;

  /**
   * @param unread counts the writes up to a version that the applications have yet to read
   */
  CatchUp(ToLongFunction<VersionVector> unread) {
    this.unread = unread;
  }

  /**
   * Compares this node with its peers, and returns what it still waits for.
   *
   * @param elapsed monotonic time in microseconds
   * @param here the writes that this node has
   * @param joined whether the node accepts writes. Until then it may not have heard all peers
   */
  synchronized State look(long elapsed, VersionVector here, List<Peer> peers, boolean joined) {
    Optional<ReplicaLag> lag = lag(elapsed, here, peers);
    VersionVector goal = fetched == null ? goal(here, peers, joined) : VersionVector.EMPTY;
    long lacking = here.lacks(goal);
    // What the empty vector lacks is the number of writes that this node has.
    wasFar |= lacking >= FAR || lacking >= Math.max(FAR_IF_NEW, VersionVector.EMPTY.lacks(here));
    long remaining = lacking;
    // Once a far goal is fetched, what remains is the writes that the views have yet to
    // read.
    if (fetched != null && wasFar) {
      remaining = unread.applyAsLong(fetched);
      wasFar = remaining > 0;
    }
    // A node that has served for two minutes must not become unready when a peer appears. So check
    // this before the peer's writes count as progress, even if no call came in between.
    stalled |= servedAlone && elapsed - progressed >= STALLED;
    servedAlone = joined && remaining == 0;
    // The time before the node has joined does not count as a stall while it lacks nothing.
    if (remaining != lastRemaining || (!joined && remaining == 0)) {
      lastRemaining = remaining;
      progressed = elapsed;
    }
    stalled |= elapsed - progressed >= STALLED;
    if (remaining == 0 || stalled) {
      return new State(Optional.empty(), lag);
    }
    if (lacking == 0) {
      return new State(Optional.of("its views have yet to read " + remaining + " writes"), lag);
    }
    ReplicaLag left = ReplicaLag.of(here, goal, true);
    return new State(
        Optional.of(
            "still fetches what its peers had when it started (%s %%, %s writes left)"
                .formatted(left.percent(), lacking)),
        wasFar ? Optional.of(left) : lag);
  }

  /**
   * Merges what the live peers had when first heard, and sets {@link #fetched} if all that is here.
   * A peer's part shrinks if it now reports less, because it could no longer send the rest.
   */
  private VersionVector goal(VersionVector here, List<Peer> peers, boolean joined) {
    VersionVector goal = VersionVector.EMPTY;
    boolean heard = false;
    for (Peer peer : peers) {
      if (peer.state() == Peer.State.LIVE
          && (peer.report().isPresent() || peer.known().size() > 0)) {
        heard = true;
        goal =
            goal.merge(
                joined
                    ? goals.computeIfAbsent(peer.node(), node -> peer.known()).minimum(peer.known())
                    : peer.known());
      }
    }
    if (joined && heard && here.covers(goal)) {
      fetched = goal;
      goals.clear();
    }
    return goal;
  }

  /**
   * The lag, if the node is far behind. That is so while it fetches a far goal, if it lacks ten
   * times {@link #FAR} writes, or if it lacks {@link #FAR} writes that are {@link #overdue}.
   */
  private Optional<ReplicaLag> lag(long elapsed, VersionVector here, List<Peer> peers) {
    VersionVector reported =
        peers.stream()
            .filter(peer -> peer.state() != Peer.State.REMOVED)
            .map(Peer::known)
            .reduce(VersionVector.EMPTY, VersionVector::merge);
    if (sample.size() == 0 || elapsed - sampled >= MOMENT) {
      overdue = sample;
      sample = reported;
      sampled = elapsed;
    }
    long lacking = here.lacks(reported);
    boolean far =
        (wasFar && fetched == null && lacking > 0)
            || lacking >= 10 * FAR
            || here.lacks(overdue.minimum(reported)) >= FAR;
    return far ? Optional.of(ReplicaLag.of(here, reported, false)) : Optional.empty();
  }
}
