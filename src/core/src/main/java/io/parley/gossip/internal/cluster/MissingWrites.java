package io.parley.gossip.internal.cluster;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.internal.peer.Faults;
import io.parley.gossip.internal.peer.Peers;
import io.parley.replica.Limits;
import io.parley.replica.LostWrites;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.ObjLongConsumer;

/**
 * Finds out whether writes that a consumer has seen, and this node lacks, are lost for good.
 *
 * <p>They count as lost if every peer responds to a poll without having them. The poll begins after
 * the consumer asked, so a late message cannot mislead it. The result is kept, because the cursor
 * covers those writes for ever, and its consumer must not wait again whenever a peer is
 * unreachable.
 */
public final class MissingWrites implements LostWrites {
  /** Rounds before a poll. Most missing writes are merely on their way. */
  public static final int GRACE_ROUNDS = 3;

  private record Write(Origin origin, long version) {}

  private static final class Search {
    private int rounds;

    /**
     * Whether the running poll decides this search. One that began later waits for the next poll.
     */
    private boolean polled;

    /**
     * The last version that is not lost. It is {@code Long.MAX_VALUE} until the search has ended.
     */
    private long survived = Long.MAX_VALUE;
  }

  private final Peers peers;
  private final Faults faults;

  /** In order of access, to evict the one that was not asked for longest (I8). */
  private final Map<Write, Search> searches = new LinkedHashMap<>(16, 0.75f, true);

  private final Set<String> responded = new HashSet<>();
  private long exchange;

  MissingWrites(Peers peers, Faults faults) {
    this.peers = peers;
    this.faults = faults;
  }

  @Override
  public boolean isLost(Origin origin, long after, long upTo) {
    Search search = searches.computeIfAbsent(new Write(origin, upTo), write -> new Search());
    if (searches.size() > Limits.MAX_ORIGINS) {
      searches.remove(searches.keySet().iterator().next());
    }
    return after >= search.survived;
  }

  /** Takes a peer's digest. Writes of which it has some are not lost, whatever was found before. */
  void reported(String peer, long toExchange, VersionVector versions, VersionVector here) {
    searches
        .keySet()
        .removeIf(
            write ->
                versions.get(write.origin()) > here.get(write.origin())
                    && !faults.apart(peer).contains(write.origin()));
    if (toExchange == exchange) {
      responded.add(peer);
    }
  }

  /** Abandons the poll, because a peer may have passed writes on before it left or lost them. */
  void peersChanged() {
    for (Search search : searches.values()) {
      search.polled = false;
      search.rounds = 0;
    }
  }

  /**
   * Begins, repeats or ends a poll.
   *
   * @param poll asks a peer for its digest, in an exchange
   */
  public void round(
      Collection<String> all, VersionVector here, Random random, ObjLongConsumer<String> poll) {
    searches.keySet().removeIf(write -> here.get(write.origin()) >= write.version());
    List<Search> open =
        searches.values().stream().filter(search -> search.survived == Long.MAX_VALUE).toList();
    if (open.isEmpty() || !all.stream().allMatch(peers::isMember)) {
      return;
    }
    if (open.stream().noneMatch(search -> search.polled)) {
      // No poll is running. Count this round, and begin one for the searches whose grace has ended.
      open.forEach(search -> search.polled = ++search.rounds >= GRACE_ROUNDS);
      if (open.stream().noneMatch(search -> search.polled)) {
        return;
      }
      exchange = random.nextLong();
      responded.clear();
    }
    all.stream()
        .filter(peer -> !responded.contains(peer))
        .forEach(peer -> poll.accept(peer, exchange));
    if (responded.containsAll(all)) {
      searches.forEach(
          (write, search) -> {
            if (search.polled) {
              search.polled = false;
              search.survived = here.get(write.origin());
            }
          });
    }
  }
}
