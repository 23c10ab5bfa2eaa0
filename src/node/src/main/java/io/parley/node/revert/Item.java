package io.parley.node.revert;

import io.parley.replica.CellKey;
import io.parley.replica.ElementCell;
import java.util.Optional;

/** A counter, maximum or register, or one member or key of a set or map. */
public record Item(ValueType type, String cellName) {
  /** The name by which rights and filters go. */
  public String name() {
    return type.hasElements() ? ElementCell.collectionOf(cellName) : cellName;
  }

  /** The member or key. */
  public Optional<String> key() {
    return type.hasElements() ? Optional.of(ElementCell.keyOf(cellName)) : Optional.empty();
  }

  CellKey cellKey() {
    return new CellKey(type.kind(), cellName);
  }
}
