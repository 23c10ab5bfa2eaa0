package io.parley.gossip;

import io.parley.crdt.VersionVector;
import io.parley.replica.Cell;
import io.parley.replica.CellKinds;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.EntryRef;
import io.parley.replica.MaxCell;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What registers, counters and maxima must be after deletions, expiry and resets (I20). */
final class ExpectedValues {

  private final SimulatedWorld world;
  private final Map<EntryRef, Long> amounts = new HashMap<>();

  ExpectedValues(SimulatedWorld world) {
    this.world = world;
  }

  void counted(EntryRef write, long amount) {
    amounts.put(write, amount);
  }

  /**
   * @param late whether a write may have arrived after a tombstone that had not seen it was purged
   */
  void check(SimulatedNode node, boolean late) {
    byName(RegisterCell.class, node).forEach((name, writes) -> register(node, name, writes, late));
    byName(CounterCell.class, node)
        .forEach((name, writes) -> counter(node, name, cells(writes, CounterCell.class)));
    byName(MaxCell.class, node)
        .forEach((name, writes) -> maximum(node, name, cells(writes, MaxCell.class), late));
    byName(CellKinds.definitions().kind().type(), node)
        .forEach((name, writes) -> definition(node, name, cells(writes, NamedCell.class)));
  }

  /** The latest write stays, also if it is a deletion. */
  private static void definition(SimulatedNode node, String name, List<NamedCell> writes) {
    NamedCell want =
        Collections.max(
            writes, Comparator.comparingLong(Cell::timestamp).thenComparing(Cell::origin));
    List<? extends NamedCell> got = node.store().named(want.kind(), name);
    Violation.unless(
        got.equals(List.of(want)),
        "I4 definition %s of %s is %s, want %s",
        name,
        node.id(),
        got,
        want);
  }

  private Map<String, List<History.Write>> byName(
      Class<? extends NamedCell> type, SimulatedNode node) {
    return world.history().writes(type, node.vector()).stream()
        .collect(Collectors.groupingBy(write -> ((NamedCell) write.cell()).name()));
  }

  private static <C> List<C> cells(List<History.Write> writes, Class<C> type) {
    return writes.stream().map(write -> type.cast(write.cell())).toList();
  }

  private void register(SimulatedNode node, String name, List<History.Write> all, boolean late) {
    List<History.Write> writes =
        all.stream().filter(write -> !((RegisterCell) write.cell()).isExpiry()).toList();
    if (writes.size() < all.size()) {
      world.count("register expired");
    }
    Optional<RegisterCell> want =
        cells(writes, RegisterCell.class).stream()
            .max(Comparator.comparingLong(Cell::timestamp).thenComparing(Cell::origin))
            .filter(last -> last.live() && last.expires() == 0);
    Optional<RegisterCell> got = node.store().only(RegisterCell.KIND, name);
    Violation.unless(
        got.equals(want)
            || (late && want.isEmpty() && writes.stream().noneMatch(write -> write.saw(got.get()))),
        "I20 register %s of %s is %s, want %s",
        name,
        node.id(),
        got,
        want);
  }

  private void counter(SimulatedNode node, String name, List<CounterCell> writes) {
    VersionVector reset =
        VersionVector.of(
            writes.stream()
                .filter(cell -> !cell.live())
                .map(CounterCell::reset)
                .collect(Collectors.toMap(EntryRef::origin, EntryRef::version, Math::max)));
    long want =
        writes.stream()
            .filter(CounterCell::live)
            .map(cell -> new EntryRef(cell.origin(), cell.version()))
            .filter(write -> !write.isCoveredBy(reset))
            .mapToLong(amounts::get)
            .sum();
    List<CounterCell> got = node.store().named(CounterCell.KIND, name);
    if (got.stream().anyMatch(one -> got.stream().anyMatch(one::appliesTo))) {
      world.count("counted past a reset");
    }
    Violation.unless(
        Counters.of(name, got, node.state()).value().longValueExact() == want,
        "I20 counter %s of %s is %s, want %d after %s",
        name,
        node.id(),
        got,
        want,
        writes);
  }

  private void maximum(SimulatedNode node, String name, List<MaxCell> writes, boolean late) {
    Function<MaxCell, Stream<MaxCell>> resets =
        cell ->
            writes.stream()
                .filter(
                    one ->
                        one.reset() && one.epoch() == cell.epoch() && one.value() >= cell.value());
    long want =
        writes.stream()
            .filter(cell -> resets.apply(cell).findAny().isEmpty())
            .mapToLong(MaxCell::value)
            .max()
            .orElse(-1);
    Optional<MaxCell> got = MaxCell.greatest(node.store().named(MaxCell.KIND, name));
    long value = got.map(MaxCell::value).orElse(-1L);
    Violation.unless(
        value == want
            || (late
                && value > want
                && resets
                    .apply(got.get())
                    .noneMatch(
                        one -> world.history().write(one.origin(), one.version()).saw(got.get()))),
        "I20 maximum %s of %s is %s, want %d after %s",
        name,
        node.id(),
        got,
        want,
        writes);
  }
}
