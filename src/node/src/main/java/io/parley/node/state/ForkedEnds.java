package io.parley.node.state;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Fork;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Peer;
import io.parley.node.writer.Writes;
import io.parley.replica.Entry;
import io.parley.replica.Feed;
import io.parley.replica.internal.history.MovedRanges;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Holds consumers back while an origin has forked into two histories. A cursor that lies within the
 * peer's side may have been read there, so it must not advance past that side's last version.
 * Beyond it, the cursor would look like one of this side, and the fork's resolution would accept it
 * although it has skipped entries.
 *
 * <p>For example, the peer's side ends at version 10 and this node's at 15. A cursor at 8 then
 * stops at 10 until the fork is resolved. A cursor at 12 can only have been read on this side, and
 * goes on.
 *
 * @param ends for each forked origin, the version that the cursors must not pass
 */
@NullMarked
public record ForkedEnds(Map<Origin, Long> ends) {
  /** The ends that apply to any of these cursors. */
  public static ForkedEnds of(Writes writer, Collection<VersionVector> cursors) {
    GossipStatus status = writer.forked().orElse(null);
    if (status == null) {
      return new ForkedEnds(Map.of());
    }
    Map<Origin, Long> ends = new HashMap<>();
    for (Peer peer : status.peers()) {
      for (Fork fork : status.forks().getOrDefault(peer.node(), List.of())) {
        Origin origin = fork.origin();
        long end = peer.known().get(origin);
        if (cursors.stream().anyMatch(one -> 0 < one.get(origin) && one.get(origin) <= end)) {
          ends.merge(origin, end, Math::min);
        }
      }
    }
    return new ForkedEnds(ends);
  }

  /**
   * Shortens a page to the entries before the first one beyond an end. A shortened page is marked
   * as {@link Feed#behind}.
   *
   * @param after the cursor from which the page was read
   */
  public Feed limit(VersionVector after, Feed page) {
    if (ends.isEmpty()) {
      return page;
    }
    List<Entry> entries = page.entries().stream().takeWhile(one -> !isBeyond(one)).toList();
    if (entries.size() < page.entries().size()) {
      VersionVector next = after;
      for (Entry entry : entries) {
        next = next.merge(VersionVector.EMPTY.with(entry.origin(), entry.version()));
      }
      return new Feed(entries, next, true, true, page.conflicts());
    }
    // No delivered entry is beyond an end, but the cursor may have passed one by skipping entries
    // that the filter does not select.
    VersionVector next = page.next();
    for (Map.Entry<Origin, Long> end : ends.entrySet()) {
      next = MovedRanges.lowered(next, end.getKey(), end.getValue());
    }
    // If lowering has undone all progress, the next page would skip the same entries again.
    boolean stuck = page.more() && after.covers(next);
    return new Feed(entries, next, page.more(), page.behind() || stuck, page.conflicts());
  }

  /** Whether a node with these versions has more than the cursors may pass. */
  public boolean stopBefore(VersionVector versions) {
    return ends.entrySet().stream().anyMatch(end -> versions.get(end.getKey()) > end.getValue());
  }

  private boolean isBeyond(Entry entry) {
    return entry.version() > ends.getOrDefault(entry.origin(), Long.MAX_VALUE);
  }
}
