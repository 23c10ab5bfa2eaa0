package io.parley.replica.internal.lane;

import io.parley.crdt.VersionVector;
import io.parley.replica.DamagedException;
import io.parley.replica.MaxCell;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Knows the lanes that have marks, runs their {@link TakeBack}s, and ends their marks. It only
 * indexes the store, so a new one takes over after a restart or a reload. Only the writer may use
 * it.
 *
 * <p>A lane's marks must end together, when no attempt can follow. So the leader first writes a
 * <b>barrier</b>, which is a cell that is later than their expiry. A node that has it refuses
 * further attempts, and once it is stable, the leader has all earlier ones. The marks then end as
 * soon as they are stable and nothing is left to take back. Every later reset sees all copies and
 * corrections together.
 */
public final class OpenLanes {

  /** The marks and changes that one step looks at. */
  private static final int WORK_IN_STEP = 4096;

  /** The lanes whose marks one step may end. */
  private static final int ENDS_IN_STEP = 256;

  /**
   * What this node knows of the cluster in one turn.
   *
   * @param isPeer tests the id of another node
   * @param leads whether this node does the work that several would repeat
   * @param complete whether this node has every cell that its versions cover, and no deleted one.
   *     Otherwise it could take a surplus for corrected, or the other way round
   */
  public record Cluster(
      Predicate<String> isPeer, boolean leads, boolean complete, VersionVector stable) {}

  /** By lane, when its marks expire. Those that were looked at last come last. */
  private final SequencedMap<String, Long> expiries = new LinkedHashMap<>();

  /**
   * The lanes that have failed over, each with the maxima that it has raised. In the same order.
   */
  private final SequencedMap<String, Set<String>> failedOver = new LinkedHashMap<>();

  /** The barrier that has yet to become stable, if any. */
  private @Nullable Stamp barrier;

  /** The timestamp of the last barrier that has become stable. */
  private long closedUntil;

  /** Reads the marks that the store has. */
  public OpenLanes(Store store) {
    List<? extends NamedCell> marks;
    try {
      marks = store.all(MarkCell.KIND);
    } catch (DamagedException e) {
      marks = e.intact();
    }
    marks.forEach(mark -> note((MarkCell) mark));
  }

  /** Whether a batch has a cell that may make a take-back due. */
  public static boolean concerns(WriteBatch batch) {
    return batch
        .lanes()
        .staged()
        .anyMatch(cell -> cell instanceof MarkCell || (cell instanceof MaxCell max && max.reset()));
  }

  private void note(MarkCell mark) {
    if (mark.live()) {
      expiries.merge(mark.name(), mark.expires(), Math::max);
    }
    if (mark.isOfFailover()) {
      Set<String> maxima = failedOver.computeIfAbsent(mark.name(), _ -> new HashSet<>());
      for (MarkCell.LineChange one : mark.changes()) {
        if (one.change().type() == Change.Type.RAISE) {
          maxima.add(one.change().name());
        }
      }
    }
  }

  /** Notes the marks of a batch, and returns the lanes in which it may make a take-back due. */
  public Set<String> note(WriteBatch batch) {
    Set<String> due = new TreeSet<>();
    Set<String> reset = new HashSet<>();
    batch
        .lanes()
        .staged()
        .forEach(
            cell -> {
              if (cell instanceof MarkCell mark) {
                note(mark);
                if (failedOver.containsKey(mark.name())) {
                  due.add(mark.name());
                }
              } else if (cell instanceof MaxCell max && max.reset()) {
                reset.add(max.name());
              }
            });
    if (!reset.isEmpty()) {
      failedOver.forEach(
          (lane, maxima) -> {
            if (!Collections.disjoint(reset, maxima)) {
              due.add(lane);
            }
          });
    }
    return due;
  }

  /** Stages a lane's take-backs, and returns whether none was due. */
  public boolean takeBack(WriteBatch batch, String lane, Cluster cluster) {
    long before = batch.version(batch.current());
    boolean right = true;
    try {
      List<MarkCell> marks = Marks.live(batch, lane);
      boolean stable = isStable(marks, cluster);
      for (long number : failedOverNumbers(marks)) {
        Marks request = Marks.of(marks, number);
        String node = request.last().origin().node();
        // The leader stands in for a node that was removed. That node may still be running, so the
        // leader waits until its corrections have had time to arrive.
        boolean corrects =
            node.equals(batch.current().node())
                || (stable && cluster.leads() && !cluster.isPeer().test(node));
        right &= TakeBack.stage(batch, request, corrects && cluster.complete());
      }
    } catch (DamagedException e) {
      // The lane waits for the repair.
      return false;
    }
    return right && batch.version(batch.current()) == before;
  }

  /** A lane has one, unless its client has gone on using it after a failover. */
  private static List<Long> failedOverNumbers(List<MarkCell> marks) {
    return marks.stream().filter(MarkCell::isOfFailover).map(MarkCell::number).distinct().toList();
  }

  private static boolean isStable(List<MarkCell> marks, Cluster cluster) {
    return marks.stream().allMatch(mark -> mark.version() <= cluster.stable().get(mark.origin()));
  }

  /**
   * Takes turns among the lanes, to stage the take-backs that no arriving mark has caused, and to
   * end expired marks.
   *
   * @param now the time that ages are measured by
   */
  public void step(WriteBatch batch, Cluster cluster, long now) {
    int work = 0;
    for (int left = failedOver.size(); left > 0 && work < WORK_IN_STEP; left--) {
      Map.Entry<String, Set<String>> next = failedOver.firstEntry();
      failedOver.putLast(next.getKey(), next.getValue());
      List<MarkCell> marks = intact(batch, next.getKey());
      work += 1 + marks.stream().mapToInt(mark -> mark.changes().size()).sum();
      takeBack(batch, next.getKey(), cluster);
    }
    List<Map.Entry<String, Long>> expired =
        expiries.entrySet().stream()
            .filter(lane -> lane.getValue() <= Math.min(now, batch.now()))
            .limit(ENDS_IN_STEP)
            .map(Map.Entry::copyOf)
            .toList();
    if (barrier != null && barrier.version() <= cluster.stable().get(barrier.origin())) {
      closedUntil = barrier.timestamp();
      barrier = null;
    }
    for (Map.Entry<String, Long> lane : expired) {
      expiries.putLast(lane.getKey(), lane.getValue());
      end(batch, lane.getKey(), cluster);
    }
  }

  private static List<MarkCell> intact(WriteBatch batch, String lane) {
    try {
      return Marks.live(batch, lane);
    } catch (DamagedException e) {
      return List.of();
    }
  }

  private void end(WriteBatch batch, String lane, Cluster cluster) {
    List<MarkCell> marks;
    try {
      marks = Marks.live(batch, lane);
    } catch (DamagedException e) {
      // The lane waits for the repair, and the others go on.
      return;
    }
    if (marks.isEmpty()) {
      expiries.remove(lane);
      failedOver.remove(lane);
      return;
    }
    if (!cluster.leads() || !cluster.complete() || !isStable(marks, cluster)) {
      return;
    }
    if (!isClosed(marks)) {
      if (barrier == null) {
        barrier = batch.write(MarkCell::barrier).stamp();
      }
    } else if (takeBack(batch, lane, cluster)) {
      batch.write(stamp -> MarkCell.ending(stamp, marks));
    }
  }

  private boolean isClosed(List<MarkCell> marks) {
    return marks.stream().allMatch(mark -> mark.expires() <= closedUntil);
  }
}
