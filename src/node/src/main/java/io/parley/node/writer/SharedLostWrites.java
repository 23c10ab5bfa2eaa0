package io.parley.node.writer;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Limits;
import io.parley.replica.LostWrites;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Lets any thread ask whether missing writes are lost at all nodes. Only the writer's thread may
 * ask gossip, so a new question first gets the answer false, and the writer updates the answers in
 * each round.
 */
final class SharedLostWrites implements LostWrites {
  private record Range(Origin origin, long after, long upTo) {}

  /** The answers, in order of access, so that the least recently used one is evicted. */
  private final Map<Range, Boolean> answers = new LinkedHashMap<>(16, 0.75f, true);

  @Override
  public synchronized boolean isLost(Origin origin, long after, long upTo) {
    boolean lost = answers.computeIfAbsent(new Range(origin, after, upTo), range -> false);
    if (answers.size() > Limits.MAX_ORIGINS) {
      answers.remove(answers.keySet().iterator().next());
    }
    return lost;
  }

  /**
   * Asks gossip again about each range. A range is dropped once it no longer begins at this node's
   * version of its origin, because the missing writes are different ones then.
   */
  synchronized void update(LostWrites gossip, VersionVector here) {
    answers.keySet().removeIf(range -> here.get(range.origin()) != range.after());
    answers.replaceAll((range, lost) -> gossip.isLost(range.origin(), range.after(), range.upTo()));
  }
}
