package io.parley.node.monitor;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.NodeReport;
import io.parley.gossip.Peer;
import io.parley.node.monitor.NodeView.Lag;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the presence and lag of peers. A peer reports its versions only now and then. Its lag is
 * measured at that moment and ignores later writes. For one thread at a time.
 */
final class PeerWatch {
  /** In a large cluster, a healthy peer is sometimes silent for a few seconds by chance. */
  private static final long SILENT_MICROS = TimeUnit.SECONDS.toMicros(10);

  /**
   * One peer at the last check.
   *
   * @param known compared by identity; each digest from the peer creates a new object
   * @param ahead versions that it has and this node lacks
   * @param stale when the peer became stale; negative if it is not stale
   */
  private record Seen(VersionVector known, Lag lag, long ahead, long stale, Presence presence) {}

  private final Progress progress = new Progress();
  private Map<String, Seen> seen = Map.of();
  private long behindSince = -1;

  /**
   * Checks all peers.
   *
   * @param elapsed monotonic time in microseconds
   * @param state what this node has
   */
  List<NodeView> look(long elapsed, ReplicaState state, List<Peer> peers) {
    VersionVector here = state.version();
    progress.look(elapsed, here);
    Map<String, Seen> now = new HashMap<>();
    List<NodeView> views = new ArrayList<>();
    for (Peer peer : peers) {
      VersionVector held = held(peer, state, peers);
      Seen latest = look(elapsed, here, peer, held, seen.get(peer.node()));
      now.put(peer.node(), latest);
      views.add(view(peer, held, latest));
    }
    seen = now;
    return views;
  }

  /**
   * Returns what a peer is known to have: the versions of its last digest, and its own later
   * writes.
   *
   * <p>For example, n2's digest names its version 5, and then its pushes bring versions 6 and 7. By
   * the digest alone, n2 would seem to lack its own writes. But a write is pushed only after its
   * commit, so n2 has every version of its origin that any node has seen. That holds only for an
   * origin to which it has written since its start, because it may have been restored from a backup
   * before.
   */
  private static VersionVector held(Peer peer, ReplicaState state, List<Peer> peers) {
    // A start that is later than the peer's last message came from a wrong clock. It is
    // taken as 0, so that all the peer's writes count. Without a report the start is
    // unknown, and none count.
    long started =
        peer.report()
            .map(NodeReport::started)
            .map(at -> at > peer.lastHeardMicros() ? 0 : at)
            .orElse(Long.MAX_VALUE);
    for (OriginState written : state.latestWritten()) {
      Origin origin = written.origin();
      if (origin.node().equals(peer.node()) && written.timestamp() >= started) {
        long highest =
            peers.stream()
                .mapToLong(one -> one.known().get(origin))
                .reduce(written.version(), Math::max);
        return peer.known().with(origin, highest);
      }
    }
    return peer.known();
  }

  /** Compares by identity, because an unchanged digest is still a new observation. */
  @SuppressWarnings("ReferenceEquality")
  private Seen look(
      long elapsed, VersionVector here, Peer peer, VersionVector held, @Nullable Seen before) {
    long stale = -1;
    if (peer.state() == Peer.State.STALE) {
      stale = before == null || before.stale() < 0 ? elapsed : before.stale();
    }
    // The difference is used only for a stale peer, for which it is the time since it became so.
    Presence presence = presence(peer, elapsed - stale, before);
    if (presence != Presence.LIVE) {
      return new Seen(peer.known(), Lag.NONE, 0, stale, presence);
    }
    VersionVector known = peer.known();
    if (before == null || before.known() != known) {
      // A peer that has not said anything yet is not called behind.
      Lag lag = known.size() == 0 ? Lag.NONE : lag(held, here, elapsed);
      return new Seen(known, lag, here.lacks(known), stale, presence);
    }
    // Without a new digest, the peer's lag stays as measured, and this node's lag can only shrink.
    long ahead = before.ahead() > 0 ? here.lacks(known) : 0;
    return new Seen(known, before.lag(), ahead, stale, presence);
  }

  private static Presence presence(Peer peer, long silent, @Nullable Seen before) {
    return switch (peer.state()) {
      case LIVE -> Presence.LIVE;
      case REMOVED -> Presence.REMOVED;
      case STALE -> {
        if (!peer.member()) {
          yield Presence.GONE;
        }
        boolean wasLive = before != null && before.presence() == Presence.LIVE;
        yield wasLive && silent < SILENT_MICROS ? Presence.LIVE : Presence.SILENT;
      }
    };
  }

  private Lag lag(VersionVector known, VersionVector here, long elapsed) {
    long lacks = known.lacks(here);
    return lacks == 0
        ? Lag.NONE
        : new Lag(lacks, progress.behind(known, elapsed).orElse(Duration.ZERO));
  }

  private static NodeView view(Peer peer, VersionVector held, Seen seen) {
    return new NodeView(
        peer.node(),
        false,
        seen.presence(),
        peer.lastHeardRound() < 0 ? OptionalLong.empty() : OptionalLong.of(peer.lastHeardMicros()),
        peer.report(),
        held,
        seen.lag());
  }

  /** How far this node lags behind its live peers, as of the last check. */
  Lag own(long elapsed) {
    long lacks = seen.values().stream().mapToLong(Seen::ahead).max().orElse(0);
    if (lacks == 0) {
      behindSince = -1;
      return Lag.NONE;
    }
    behindSince = behindSince < 0 ? elapsed : behindSince;
    return new Lag(lacks, Duration.of(elapsed - behindSince, ChronoUnit.MICROS));
  }
}
