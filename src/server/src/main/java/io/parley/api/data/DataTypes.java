package io.parley.api.data;

import io.parley.replica.CellKind;
import java.util.List;

/** All data types. Batches, watches and the in-memory cluster serve each one listed here. */
public final class DataTypes {
  public static final CounterType COUNTER = new CounterType();
  public static final MaximumType MAXIMUM = new MaximumType();
  public static final RegisterType REGISTER = new RegisterType();
  public static final ElementType SET = ElementType.ofSets();
  public static final ElementType MAP = ElementType.ofMaps();
  public static final List<DataType<?>> ALL = List.of(COUNTER, MAXIMUM, REGISTER, SET, MAP);

  private DataTypes() {}

  static DataType<?> of(CellKind<?> kind) {
    for (DataType<?> type : ALL) {
      if (type.kind().tag() == kind.tag()) {
        return type;
      }
    }
    throw new IllegalArgumentException("No data type has cells of kind " + kind.tag());
  }
}
