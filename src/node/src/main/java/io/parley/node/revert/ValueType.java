package io.parley.node.revert;

import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import io.parley.replica.MaxCell;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.ReplicaState;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The types of data that a checkpoint can be asked for, and how their cells become values. */
public enum ValueType {
  COUNTER,
  MAXIMUM,
  REGISTER,
  SET,
  MAP;

  private static final List<ValueType> ALL = List.of(values());

  /** Empty for a cell that holds no data of users, or a counter that the log keeps itself. */
  static Optional<ValueType> of(NamedCell cell) {
    for (ValueType type : ALL) {
      if (type.kind().tag() == cell.kind().tag()) {
        return type == COUNTER && Counters.reserved(cell.name())
            ? Optional.empty()
            : Optional.of(type);
      }
    }
    return Optional.empty();
  }

  CellKind<?> kind() {
    return switch (this) {
      case COUNTER -> CounterCell.KIND;
      case MAXIMUM -> MaxCell.KIND;
      case REGISTER -> RegisterCell.KIND;
      case SET -> ElementCell.SET;
      case MAP -> ElementCell.MAP;
    };
  }

  boolean hasElements() {
    return this == SET || this == MAP;
  }

  /** What a reader of these cells of one name sees at a time, the latest value first. */
  List<Content> contents(List<NamedCell> cells, long time, ReplicaState state) {
    if (cells.stream().noneMatch(NamedCell::live)) {
      return List.of();
    }
    return switch (this) {
      case COUNTER ->
          List.of(
              Content.of(
                  Counters.of(cells.get(0).name(), as(CounterCell.KIND, cells), state).value()));
      case MAXIMUM ->
          MaxCell.greatest(as(MaxCell.KIND, cells)).stream()
              .map(cell -> Content.of(BigInteger.valueOf(cell.value())))
              .toList();
      case REGISTER ->
          as(RegisterCell.KIND, cells).stream()
              .filter(cell -> cell.live() && !cell.isExpired(time))
              .filter(cell -> cells.stream().noneMatch(rival -> rival.replaces(cell)))
              .map(cell -> Content.of(cell.mediaType(), cell.value(), cell.expires()))
              .toList();
      // A member stays as long as any of its concurrent adds does.
      case SET ->
          elements(cells, time)
              .max(
                  Comparator.comparingLong(
                      one -> one.expires() == 0 ? Long.MAX_VALUE : one.expires()))
              .stream()
              .toList();
      case MAP -> elements(cells, time).toList();
    };
  }

  private static Stream<Content> elements(List<NamedCell> cells, long time) {
    // The kind serves only for the cast, and sets have the same class of cell as maps.
    return Elements.values(as(ElementCell.MAP, cells), time).stream()
        .map(cell -> Content.of(cell.mediaType(), cell.value(), cell.expires()));
  }

  private static <C extends NamedCell> List<C> as(CellKind<C> kind, List<NamedCell> cells) {
    return cells.stream().map(kind.type()::cast).toList();
  }
}
