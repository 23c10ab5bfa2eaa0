package io.parley.gossip.internal.send;

import io.parley.crdt.VersionVector;
import io.parley.gossip.PushMessage;
import io.parley.replica.Cell;
import io.parley.replica.CellKey;
import io.parley.replica.CellKinds;
import io.parley.replica.Delta;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Joins consecutive pushes into the one that a single commit of all their writes would have sent.
 * So it leaves out a value that a later one replaces, and a name that changes all the time costs
 * each peer one cell for the whole push. Not thread-safe.
 */
public final class JoinedPush {
  private final PushMessage first;
  private final long maxWeight;

  /** In the order of their versions, with null in place of each one that was replaced. */
  private final List<@Nullable Cell> cells = new ArrayList<>();

  /** Where the latest value of each name is among the cells. */
  private final Map<CellKey, Integer> latest = new HashMap<>();

  private Delta last;
  private VersionVector seen;
  private int count;
  private long weight;

  /**
   * Begins with one push.
   *
   * @param maxWeight the most that it may weigh after another has been added
   */
  public JoinedPush(PushMessage first, long maxWeight) {
    this.first = first;
    this.maxWeight = maxWeight;
    this.last = first.delta();
    this.seen = first.seen();
    this.weight = last.weight();
    take(last);
  }

  /** Adds the next push, unless it does not continue this one, or both are too large together. */
  public boolean add(PushMessage next) {
    Delta delta = next.delta();
    if (!isContinuedBy(delta) || count + delta.cells().size() > Limits.MAX_PAGE_CELLS) {
      return false;
    }
    // The joined push waits for all that either has seen (I10).
    VersionVector both = seen.merge(next.seen());
    long more = delta.weight() - Delta.OVERHEAD_BYTES;
    if (both.size() > Limits.MAX_MESSAGE_ORIGINS
        || weight + more + VectorWeight.of(both) > maxWeight) {
      return false;
    }
    last = delta;
    seen = both;
    weight += more;
    take(delta);
    return true;
  }

  private boolean isContinuedBy(Delta next) {
    return next.origin().equals(last.origin())
        && next.from() == last.to()
        && !last.cells().isEmpty()
        && !next.cells().isEmpty()
        // Timestamps go back when the origin has restamped its cells in between.
        && next.cells().getFirst().timestamp() > last.cells().getLast().timestamp();
  }

  private void take(Delta delta) {
    for (Cell cell : delta.cells()) {
      if (cell instanceof NamedCell named
          && named.live()
          && CellKinds.traits(named.kind()).isPlainValue()) {
        Integer earlier = latest.put(CellKey.of(named), cells.size());
        if (earlier != null && cells.get(earlier) instanceof NamedCell old && named.replaces(old)) {
          cells.set(earlier, null);
          weight -= old.weight();
          count--;
        }
      }
      cells.add(cell);
      count++;
    }
  }

  public PushMessage message() {
    Delta begin = first.delta();
    if (last.to() == begin.to()) {
      return first;
    }
    List<Cell> kept = cells.stream().filter(Objects::nonNull).toList();
    return new PushMessage(
        first.sender(),
        new Delta(begin.origin(), begin.from(), last.to(), kept, last.head()),
        seen);
  }
}
