package io.parley.replica.internal.lane;

import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import io.parley.replica.MaxCell;
import io.parley.replica.WriteBatch;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Takes back the surplus copies of one request by ordinary writes. For each line, the copy of the
 * last attempt that has applied it counts. The work follows from the replicated marks and cells
 * alone, so it can be repeated at any time, and survives a crash or a lost disk.
 *
 * <p>A surplus <b>member or value</b> is removed by its stamp. A surplus <b>raise</b> does no harm
 * until the copy that counts is reset, and is then reset too. Doing either twice changes nothing,
 * so every node does it as soon as it can.
 *
 * <p>A surplus <b>add</b> is subtracted, unless a reset has removed it. Only one node does that,
 * and lists its subtractions in a correction. They count as surplus adds themselves. For example,
 * n2 subtracts a surplus 5, while n3 resets both copies. The reset has not seen the -5, which is
 * now the only surplus, so n2 adds 5 again. If two nodes have both subtracted, that heals likewise.
 */
final class TakeBack {

  /** Bounds the size of a correction. */
  private static final int ADDS_IN_CORRECTION = 256;

  private static final BigInteger MAX_ADD = BigInteger.valueOf(Long.MAX_VALUE);

  private final WriteBatch batch;
  private final Marks marks;

  /** By counter, the sum of the surplus adds that no reset has removed. */
  private final Map<String, BigInteger> surplus = new TreeMap<>();

  private TakeBack(WriteBatch batch, Marks marks) {
    this.batch = batch;
    this.marks = marks;
  }

  /**
   * Stages what is due, and returns whether the counters are right afterwards.
   *
   * @param corrects whether this node is the one that corrects the counters
   */
  static boolean stage(WriteBatch batch, Marks marks, boolean corrects) {
    TakeBack takeBack = new TakeBack(batch, marks);
    takeBack.visitSurplus();
    takeBack.surplus.values().removeIf(sum -> sum.signum() == 0);
    if (corrects) {
      takeBack.correctCounters();
    }
    return corrects || takeBack.surplus.isEmpty();
  }

  private void visitSurplus() {
    List<MarkCell> attempts = marks.attempts();
    List<List<Optional<Copy>>> copies = attempts.stream().map(MarkCell::copies).toList();
    Set<Integer> visited = new HashSet<>();
    for (int last = attempts.size() - 1; last > 0; last--) {
      for (MarkCell.LineChange counting : attempts.get(last).changes()) {
        if (visited.add(counting.line())) {
          copies.subList(0, last).forEach(earlier -> visit(counting, earlier));
        }
      }
    }
    for (MarkCell correction : marks.corrections()) {
      List<Optional<Copy>> adds = correction.copies();
      correction.changes().forEach(add -> visit(add, adds));
    }
  }

  /** Handles the surplus copy of a line, if these copies have one. */
  private void visit(MarkCell.LineChange line, List<Optional<Copy>> copies) {
    Copy copy = line.line() < copies.size() ? copies.get(line.line()).orElse(null) : null;
    if (copy == null || copy.cells() == 0) {
      return;
    }
    Change change = line.change();
    switch (change.type()) {
      case ADD -> {
        if (isCounted(change.name(), copy)) {
          surplus.merge(change.name(), BigInteger.valueOf(change.amount()), BigInteger::add);
        }
      }
      case RAISE -> resetRaise(change.name(), change.amount(), copy);
      case MEMBER -> remove(ElementCell.SET, change.name(), copy);
      case ENTRY -> remove(ElementCell.MAP, change.name(), copy);
      case REPEATABLE, ONCE -> {}
    }
  }

  /** Whether an add is part of its origin's share, and no reset has seen it. */
  private boolean isCounted(String name, Copy add) {
    List<CounterCell> cells = batch.named(CounterCell.KIND, name);
    for (CounterCell share : cells) {
      if (share.live() && share.origin().equals(add.origin())) {
        return share.start() <= add.version()
            && add.version() <= share.version()
            && cells.stream().noneMatch(reset -> reset.appliesTo(share) && hasSeen(reset, add));
      }
    }
    return false;
  }

  private static boolean hasSeen(CounterCell reset, Copy add) {
    return reset.reset() != null && reset.reset().version() >= add.version();
  }

  /**
   * A reset removes smaller values of its epoch too, which may be the copies that count for other
   * lines. So a surplus raise stays for as long as it is hidden by the one that counts.
   *
   * @param epoch that of the copy that counts
   */
  private void resetRaise(String name, long epoch, Copy copy) {
    List<MaxCell> cells = batch.named(MaxCell.KIND, name);
    for (MaxCell raise : cells) {
      if (raise.live()
          && copy.has(raise)
          && cells.stream()
              .noneMatch(
                  one -> one.live() && one.epoch() == epoch && one.value() >= raise.value())) {
        batch.write(stamp -> new MaxCell(stamp, name, raise.value(), raise.epoch(), true));
      }
    }
  }

  private void remove(CellKind<ElementCell> kind, String name, Copy copy) {
    Elements.remove(batch, kind, name, copy::has);
  }

  private void correctCounters() {
    List<String> names = List.copyOf(surplus.keySet());
    for (int from = 0; from < names.size(); from += ADDS_IN_CORRECTION) {
      List<String> some = names.subList(from, Math.min(names.size(), from + ADDS_IN_CORRECTION));
      batch.together(() -> correct(some));
    }
  }

  private void correct(List<String> names) {
    List<MarkCell.LineChange> adds = new ArrayList<>();
    for (String name : names) {
      BigInteger sum = surplus.getOrDefault(name, BigInteger.ZERO);
      long amount = -sum.min(MAX_ADD).max(MAX_ADD.negate()).longValueExact();
      if (add(name, amount)) {
        adds.add(new MarkCell.LineChange(adds.size(), new Change(Change.Type.ADD, name, amount)));
      }
    }
    if (!adds.isEmpty()) {
      MarkCell last = marks.last();
      List<MarkCell.Run> runs = List.of(new MarkCell.Run(adds.size(), 1, true));
      batch.write(
          stamp ->
              new MarkCell(
                  stamp,
                  last.name(),
                  last.number(),
                  MarkCell.CORRECTION,
                  last.expires(),
                  runs,
                  adds,
                  List.of()));
    }
  }

  /** Returns false if the counter takes no such add, from a client either. */
  private boolean add(String name, long amount) {
    if (Counters.reserved(name)) {
      return false;
    }
    try {
      var _ = amount > 0 ? batch.increment(name, amount) : batch.decrement(name, -amount);
      return true;
    } catch (ArithmeticException overflow) {
      return false;
    }
  }
}
