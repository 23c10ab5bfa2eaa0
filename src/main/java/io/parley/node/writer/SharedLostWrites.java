package io.parley.node.writer;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Limits;
import io.parley.replica.LostWrites;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Lets any thread ask gossip about lost writes. The writer passes the questions on in each round.
 */
final class SharedLostWrites implements LostWrites {
  private record Range(Origin origin, long after, long upTo) {}

  /** In order of access, to evict the one that was not asked for longest (I8). */
  private final Map<Range, Boolean> asked = new LinkedHashMap<>(16, 0.75f, true);

  @Override
  public synchronized boolean isLost(Origin origin, long after, long upTo) {
    boolean lost = asked.computeIfAbsent(new Range(origin, after, upTo), range -> false);
    if (asked.size() > Limits.MAX_ORIGINS) {
      asked.remove(asked.keySet().iterator().next());
    }
    return lost;
  }

  synchronized void update(LostWrites gossip, VersionVector here) {
    asked.keySet().removeIf(range -> here.get(range.origin()) != range.after());
    asked.replaceAll((range, lost) -> gossip.isLost(range.origin(), range.after(), range.upTo()));
  }
}
