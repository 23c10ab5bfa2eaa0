package io.parley.api.data;

import java.util.List;

/** All data types. Batches, watches and the in-memory cluster serve each one listed here. */
public final class DataTypes {
  public static final CounterType COUNTER = new CounterType();
  public static final MaximumType MAXIMUM = new MaximumType();
  public static final RegisterType REGISTER = new RegisterType();
  public static final List<DataType<?>> ALL = List.of(COUNTER, MAXIMUM, REGISTER);

  private DataTypes() {}
}
