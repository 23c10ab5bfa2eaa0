package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.gossip.internal.Coverage;
import io.parley.replica.CellKey;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.NamedCell;
import io.parley.replica.internal.CounterExpiry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Resets the counters that a {@link CounterExpiry} finds idle. Like any reset, that removes only
 * the shares that this node has, so a concurrent change survives. A <b>share</b> is one origin's
 * contribution to a counter.
 *
 * <p>An origin's cells are in the order of their timestamps. So a <b>scan</b> follows each origin
 * at the distance of each idle time, and reads every cell once. It passes a share whose counter has
 * a later one, because the scan of that later share comes back to the counter.
 *
 * <p>Idleness is measured up to the time for which this node has the writes of all peers. So no
 * counter expires in a split, where the other side may be using it, or during a fork, when a reset
 * could remove the other side's changes too.
 */
final class IdleCounters {
  /** The cells that a scan reads at once, and about the most resets of a step. */
  static final int CELLS_AT_ONCE = 512;

  /** The cells between the shares may be large registers. */
  private static final int BYTES_AT_ONCE = 1 << 20;

  /**
   * The head start of the <b>leader</b>, which is the ready node with the lowest id. It normally
   * makes all resets alone. The other nodes step in after this long, or after the idle time if that
   * is shorter, in case the leader makes none.
   */
  private static final long LEADER_MICROS = TimeUnit.MINUTES.toMicros(1);

  /** The scan of one origin for all rules with one idle time. */
  record Scan(Origin origin, long idle) {}

  /**
   * How far a scan has come.
   *
   * @param next the timestamp of the cell after that version; 0 if it is not known
   */
  private record Progress(long version, long next) {
    static final Progress NONE = new Progress(0, 0);
  }

  private final Map<Scan, Progress> scans = new HashMap<>();
  private List<CounterExpiry> rules = List.of();
  private Set<String> peers = Set.of();

  /** The time up to which idleness is measured in this step. */
  private long horizon;

  private boolean waiting;

  /** Whether the last step had rules that it could not apply. */
  boolean isWaiting() {
    return waiting;
  }

  /** The scans that may find idle counters. Call it first in each step. */
  List<Scan> due(Step step) {
    // The next line throws if a definition is damaged. The rules that were last read then cannot be
    // applied, which the status must show.
    waiting = !rules.isEmpty();
    List<CounterExpiry> current = step.removals().counterExpiries();
    Coverage coverage = current.isEmpty() ? Coverage.NONE : coverage(step);
    waiting = !current.isEmpty() && coverage.until() == 0;
    if (!current.equals(rules)) {
      rules = current;
      scans.clear();
    }
    if (coverage.until() == 0) {
      return List.of();
    }
    if (!coverage.peers().equals(peers)) {
      // A scan may have passed a counter because a later share kept it from being idle. A removed
      // node can return with a reset of that later share, which leaves the counter idle, and no
      // scan would come back to it. So all scans begin again when the peers change.
      peers = coverage.peers();
      scans.clear();
    }
    horizon = Math.min(step.now(), coverage.until());
    List<Long> idles = rules.stream().map(CounterExpiry::idle).distinct().toList();
    List<Scan> due = new ArrayList<>();
    for (long idle : idles) {
      long deadline = deadline(step, idle);
      for (Origin origin : step.stable().asMap().keySet()) {
        Scan scan = new Scan(origin, idle);
        Progress progress = scans.getOrDefault(scan, Progress.NONE);
        if (progress.version() < step.stable().get(origin) && progress.next() <= deadline) {
          due.add(scan);
        }
      }
    }
    return Collections.unmodifiableList(due);
  }

  /**
   * The time up to which this node has the writes of all peers. It is {@link Coverage#NONE} while
   * the stored shares may be incomplete or outdated.
   */
  private static Coverage coverage(Step step) {
    boolean complete =
        step.stable().size() > 0 && step.state().isReconciled() && !step.peers().mayLackCells();
    return complete ? step.peers().coverage() : Coverage.NONE;
  }

  /** A counter is idle if none of its shares is later than this. */
  private long deadline(Step step, long idle) {
    return horizon - idle - (step.peers().leads() ? 0 : Math.min(idle, LEADER_MICROS));
  }

  /**
   * Continues a scan by one page.
   *
   * @param expired is told of each counter that is reset
   * @return whether the scan may find more at once
   */
  boolean expire(Step step, Scan scan, Runnable expired) {
    long deadline = deadline(step, scan.idle());
    long stable = step.stable().get(scan.origin());
    long after = scans.getOrDefault(scan, Progress.NONE).version();
    List<NamedCell> page =
        step.store().named(scan.origin(), after, stable, CELLS_AT_ONCE, BYTES_AT_ONCE);
    List<NamedCell> old = page.stream().takeWhile(cell -> cell.timestamp() <= deadline).toList();
    if (reset(step, old.stream().filter(cell -> isRuled(cell, scan)).toList(), deadline, expired)) {
      // The commit may fail, so the scan stays until it finds these shares gone.
      return true;
    }
    if (old.size() < page.size()) {
      NamedCell young = page.get(old.size());
      scans.put(scan, new Progress(young.version() - 1, young.timestamp()));
      return false;
    }
    long done = page.isEmpty() ? stable : page.get(page.size() - 1).version();
    scans.put(scan, new Progress(done, 0));
    return done < stable;
  }

  private boolean isRuled(NamedCell cell, Scan scan) {
    return cell instanceof CounterCell
        && cell.live()
        && !Counters.reserved(cell.name())
        && CounterExpiry.find(rules, cell.name())
            .filter(rule -> rule.idle() == scan.idle())
            .isPresent();
  }

  /**
   * Resets the idle ones among the counters of these shares, and returns whether there were any.
   */
  private static boolean reset(Step step, List<NamedCell> shares, long deadline, Runnable expired) {
    step.batch()
        .prefetch(shares.stream().map(cell -> new CellKey(CounterCell.KIND, cell.name())).toList());
    int resets = 0;
    for (int i = 0; i < shares.size() && resets < CELLS_AT_ONCE; i++) {
      String name = shares.get(i).name();
      List<CounterCell> live =
          step.batch().named(CounterCell.KIND, name).stream().filter(CounterCell::live).toList();
      if (!live.isEmpty() && live.stream().allMatch(share -> share.timestamp() <= deadline)) {
        Counters.reset(step.batch(), name);
        expired.run();
        resets += live.size();
      }
    }
    return resets > 0;
  }
}
