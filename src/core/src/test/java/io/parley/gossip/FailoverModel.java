package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.FailoverLine.Applied;
import io.parley.gossip.FailoverLine.Op;
import io.parley.local.MemoryStore;
import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.ElementCell;
import io.parley.replica.EntryRef;
import io.parley.replica.MaxCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.lane.Attempt;
import io.parley.replica.internal.lane.Change;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out from every attempt what the nodes must hold in the end. It reads no mark.
 *
 * <p>A copy <b>survives</b> unless its commit was lost with a disk. Of a line's surviving copies,
 * that of the last attempt <b>counts</b>, and no other may show. A removal takes what it has seen.
 */
final class FailoverModel {

  /** A reset that a node has written of its own accord. */
  private record OwnReset(String name, VersionVector seen, long removed) {}

  final List<FailoverLine> lines = new ArrayList<>();

  private final Consumer<String> reached;

  /** The copy that each acknowledged line's response has named. */
  private final Map<FailoverLine, Applied> acknowledged = new HashMap<>();

  private final List<OwnReset> idleCounters = new ArrayList<>();
  private final List<OwnReset> raisesTakenBack = new ArrayList<>();

  /** The copies of lost commits whose versions were issued again. */
  private final Set<Applied> lost = new HashSet<>();

  private VersionVector end = VersionVector.EMPTY;

  FailoverModel(Consumer<String> reached) {
    this.reached = reached;
  }

  long uniqueValue(Random random) {
    return (1 + random.nextInt(100_000)) * 10_000L + lines.size();
  }

  void responded(FailoverItem item, Attempt attempt) {
    for (int i = 0; i < item.results.size(); i++) {
      acknowledged.put(item.lines.get(i), item.results.get(i));
    }
    if (attempt.isFailover()) {
      reached.accept(
          item.results.isEmpty()
              ? "unconfirmed"
              : item.isRecalled() ? "recalled" : "applied again");
    }
  }

  List<Applied> copies() {
    return lines.stream().flatMap(line -> line.copies.stream()).toList();
  }

  /**
   * Notes that an origin has written after a version. A restored node may do that if no peer has
   * its later versions, and whatever had seen those is lost.
   */
  void continues(Origin origin, long version, List<Applied> earlier) {
    earlier.stream().filter(copy -> copy.commit().get(origin) > version).forEach(lost::add);
    idleCounters.removeIf(reset -> reset.seen().get(origin) > version);
  }

  /** Runs a node's own work, and returns what records its resets once they are committed. */
  Runnable watch(WriteBatch batch, Runnable work) {
    long before = batch.version(batch.current());
    work.run();
    if (batch.version(batch.current()) == before) {
      return () -> {};
    }
    VersionVector seen = batch.result().version();
    var written =
        batch.changes().put().stream()
            .filter(cell -> cell.origin().equals(batch.current()) && cell.version() > before)
            .toList();
    return () ->
        written.forEach(
            cell -> {
              if (cell instanceof CounterCell counter && !counter.live()) {
                reached.accept("idle counter");
                idleCounters.add(new OwnReset(cell.name(), seen, 0));
              } else if (cell instanceof CounterCell) {
                reached.accept("add taken back");
              } else if (cell instanceof MaxCell raise) {
                reached.accept("raise taken back");
                raisesTakenBack.add(new OwnReset(cell.name(), seen, raise.value()));
              } else if (cell instanceof ElementCell element && element.expires() == 0) {
                reached.accept("value taken back");
              }
            });
  }

  private boolean survives(Applied copy) {
    return end.covers(copy.commit()) && !lost.contains(copy);
  }

  private Stream<Applied> surviving(FailoverLine line) {
    return line.copies.stream().filter(this::survives);
  }

  private Optional<Applied> counting(FailoverLine line) {
    return surviving(line).max(Comparator.comparingInt(Applied::attempt));
  }

  private Stream<FailoverLine> lines(String name, Op... ops) {
    return lines.stream().filter(line -> line.name.equals(name) && List.of(ops).contains(line.op));
  }

  private List<Applied> copies(String name, Op... ops) {
    return lines(name, ops).flatMap(this::surviving).toList();
  }

  /** Checks a node that has all surviving writes, once all values that expire are gone. */
  void check(Server node) {
    end = node.replica.state().version();
    lines.forEach(this::checkCopies);
    for (String name : lines.stream().map(line -> line.name).distinct().toList()) {
      switch (name.charAt(0)) {
        case 'c' -> checkCounter(node, name);
        case 'x' -> checkMaximum(node.store, name);
        case 'r' -> checkRegister(node.store, name);
        case 's' -> checkElement(node.store, ElementCell.SET, name);
        case 'm' -> checkElement(node.store, ElementCell.MAP, name);
        default -> {}
      }
    }
    long appended =
        lines.stream().filter(line -> line.op == Op.APPEND).flatMap(this::surviving).count();
    Violation.unless(
        node.replica.state().entries() == appended, "I32 the log lacks some of %d", appended);
  }

  /** A node that has two copies of a member or value never shows the earlier one. */
  void checkTakenBackAtOnce(Server node) {
    VersionVector here = node.replica.state().version();
    for (FailoverLine line : lines) {
      if (line.copies.size() > 1 && (line.op == Op.ADD_MEMBER || line.op == Op.PUT_ENTRY)) {
        List<ElementCell> cells =
            node.store.named(
                line.op == Op.ADD_MEMBER ? ElementCell.SET : ElementCell.MAP, line.name);
        boolean shown =
            line.copies.stream()
                .filter(copy -> here.covers(copy.commit()) && !lost.contains(copy))
                .sorted(Comparator.comparingInt(Applied::attempt).reversed())
                .skip(1)
                .anyMatch(
                    copy ->
                        cells.stream()
                            .anyMatch(
                                cell ->
                                    cell.origin().equals(copy.origin())
                                        && cell.version() == copy.first()));
        Violation.unless(!shown, "I32 element shows a surplus copy of %s", line);
      }
    }
  }

  private void checkCopies(FailoverLine line) {
    Violation.unless(
        !line.change().equals(Change.ONCE) || line.copies.size() <= 1,
        "I32 applied twice: %s",
        line);
    Applied told = acknowledged.get(line);
    if (told != null && survives(told)) {
      Violation.unless(
          counting(line).equals(Optional.of(told)),
          "I32 the response has named %s, which does not count: %s",
          told,
          line);
    }
    if (surviving(line).count() > 2) {
      reached.accept("three copies");
    }
  }

  private void checkCounter(Server node, String name) {
    List<VersionVector> resets =
        Stream.concat(
                copies(name, Op.RESET).stream().map(Applied::seen),
                idleCounters.stream()
                    .filter(one -> one.name().equals(name) && end.covers(one.seen()))
                    .map(OwnReset::seen))
            .toList();
    long want = 0;
    for (FailoverLine line : lines(name, Op.ADD).toList()) {
      Applied add = counting(line).orElse(null);
      if (add != null && resets.stream().allMatch(seen -> seen.get(add.origin()) < add.first())) {
        want += line.value;
      }
    }
    long got =
        Counters.of(name, node.store.named(CounterCell.KIND, name), node.replica.state())
            .value()
            .longValueExact();
    Violation.unless(got == want, "I32 counter %s is %d, want %d", name, got, want);
  }

  private void checkMaximum(MemoryStore store, String name) {
    long got = MaxCell.greatest(store.named(MaxCell.KIND, name)).map(MaxCell::value).orElse(0L);
    List<Applied> resets = copies(name, Op.RESET_MAXIMUM);
    boolean explained = got == 0;
    for (FailoverLine line : lines(name, Op.RAISE).toList()) {
      Applied raise = counting(line).orElse(null);
      if (raise == null) {
        continue;
      }
      // A raise without a cell lies between two versions, so only its commit can be seen.
      boolean reset =
          resets.stream()
              .anyMatch(
                  one ->
                      raise.cells() > 0 ? one.hasSeen(raise) : one.seen().covers(raise.commit()));
      explained |= got == line.value && !reset;
      Violation.unless(
          got >= line.value || mayBeReset(line, raise, resets),
          "I32 maximum %s is %d, and has lost %s",
          name,
          got,
          line);
    }
    Violation.unless(explained, "I32 maximum %s is %d, which was reset", name, got);
  }

  /**
   * A reset removes the smaller values that it has not seen too. So does the take-back that
   * completes it.
   */
  private boolean mayBeReset(FailoverLine line, Applied raise, List<Applied> resets) {
    List<Applied> greater = resets.stream().filter(one -> one.removed() >= line.value).toList();
    return greater.stream().anyMatch(one -> !raise.hasSeen(one))
        || (!greater.isEmpty()
            && raisesTakenBack.stream()
                .filter(one -> one.name().equals(line.name) && one.removed() >= line.value)
                .anyMatch(one -> !raise.seen().covers(one.seen())));
  }

  private void checkRegister(MemoryStore store, String name) {
    Comparator<Applied> order =
        Comparator.comparingLong(Applied::timestamp).thenComparing(Applied::origin);
    byte[] want =
        lines(name, Op.PUT, Op.DELETE)
            .filter(line -> counting(line).isPresent())
            .max(Comparator.comparing(line -> counting(line).orElseThrow(), order))
            .filter(line -> line.op == Op.PUT && !line.expires)
            .map(FailoverLine::bytes)
            .orElse(null);
    Optional<RegisterCell> got = store.only(RegisterCell.KIND, name);
    Violation.unless(
        Arrays.equals(want, got.map(RegisterCell::value).orElse(null)),
        "I32 register %s is %s",
        name,
        got);
  }

  private void checkElement(MemoryStore store, CellKind<ElementCell> kind, String name) {
    List<Applied> writes = copies(name, Op.values());
    Set<EntryRef> want =
        lines(name, Op.ADD_MEMBER, Op.PUT_ENTRY)
            .filter(line -> !line.expires)
            .flatMap(line -> counting(line).stream())
            .filter(value -> writes.stream().noneMatch(one -> one.hasSeen(value)))
            .map(value -> new EntryRef(value.origin(), value.first()))
            .collect(Collectors.toSet());
    Set<EntryRef> got =
        store.named(kind, name).stream()
            .filter(ElementCell::live)
            .map(cell -> new EntryRef(cell.origin(), cell.version()))
            .collect(Collectors.toSet());
    Violation.unless(got.equals(want), "I32 element %s has %s, want %s", name, got, want);
  }

  /** No copy of a request may win against a later request of its client, or have seen one. */
  void checkOrder(List<List<FailoverLine>> requests) {
    List<Applied> earlier = new ArrayList<>();
    for (List<FailoverLine> request : requests) {
      List<Applied> own =
          request.stream()
              .flatMap(line -> line.copies.stream())
              .filter(copy -> copy.cells() > 0)
              .toList();
      for (Applied later : own) {
        for (Applied one : earlier) {
          Violation.unless(
              one.timestamp() < later.timestamp()
                  && (lost.contains(one) || lost.contains(later) || !one.hasSeen(later)),
              "I32 an attempt can undo a later write: %s and %s",
              one,
              later);
        }
      }
      earlier.addAll(own);
    }
  }
}
