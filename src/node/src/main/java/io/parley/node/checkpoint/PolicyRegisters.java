package io.parley.node.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.CheckpointPolicy;
import io.parley.checkpoint.CheckpointPolicy.Field;
import io.parley.checkpoint.Retention;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.CheckpointCells;
import io.parley.replica.RegisterCell;
import io.parley.replica.WriteBatch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The registers that hold the policies of checkpoints, one for each field. A series takes the
 * cluster's value for a field that it has not set.
 */
final class PolicyRegisters {
  private static final List<Field> OF_SERIES = List.of(Field.TIMEOUT, Field.RETAIN);

  private PolicyRegisters() {}

  /**
   * The policy of a series; for null, the cluster's.
   *
   * <p>Each source overrides the ones before it: the defaults, the register with a whole policy,
   * the cluster's fields, and the fields of the series. A series never has an interval.
   */
  static CheckpointPolicy read(
      Function<String, Optional<RegisterCell>> registers, @Nullable String series) {
    CheckpointPolicy policy =
        with(
            CheckpointPolicy.DEFAULT,
            registers.apply(CheckpointPolicy.REGISTER),
            CheckpointPolicy::withLines);
    for (Field field : Field.values()) {
      policy = with(policy, registers.apply(field.register()), setter(field));
    }
    if (series == null) {
      return policy;
    }
    for (Field field : OF_SERIES) {
      policy = with(policy, registers.apply(register(field, series)), setter(field));
    }
    return policy.with(Field.INTERVAL, "");
  }

  private static BiFunction<CheckpointPolicy, String, CheckpointPolicy> setter(Field field) {
    return (before, text) -> before.with(field, text);
  }

  private static CheckpointPolicy with(
      CheckpointPolicy before,
      Optional<RegisterCell> register,
      BiFunction<CheckpointPolicy, String, CheckpointPolicy> change) {
    if (register.isEmpty() || register.get().deleted()) {
      return before;
    }
    try {
      return change.apply(before, new String(register.get().value(), UTF_8));
    } catch (IllegalArgumentException e) {
      // A later release may allow values that this one does not. Keep the previous value.
      return before;
    }
  }

  /** See {@link CheckpointService#changing(String, Map)}. */
  static CheckpointPolicy change(
      WriteBatch batch, @Nullable String series, Map<Field, String> fields) {
    if (series != null && fields.containsKey(Field.INTERVAL)) {
      throw new InvalidInputException(
          "interval: a series has none, because its application opens its checkpoints; set only timeout and retain");
    }
    // Parse all values first, so that an invalid one fails before anything is written.
    CheckpointPolicy after = read(batch::register, series);
    for (Map.Entry<Field, String> field : fields.entrySet()) {
      if (!isReset(series, field.getValue())) {
        after = after.with(field.getKey(), field.getValue());
      }
    }
    for (Map.Entry<Field, String> field : fields.entrySet()) {
      String name = register(field.getKey(), series);
      if (isReset(series, field.getValue())) {
        batch.delete(name);
      } else {
        batch.put(name, "text/plain", after.text(field.getKey()).getBytes(UTF_8));
      }
    }
    return read(batch::register, series);
  }

  /**
   * The checkpoints that {@link #change} would let go at once, oldest first. A change of the
   * cluster's policy also reaches the series that have no limit of their own.
   */
  static List<Checkpoint> dropped(
      Function<String, Optional<RegisterCell>> registers,
      CheckpointCells cells,
      long now,
      @Nullable String series,
      Map<Field, String> fields) {
    String retain = fields.get(Field.RETAIN);
    if (retain == null) {
      return List.of();
    }
    CheckpointPolicy cluster = read(registers, null);
    int limit =
        isReset(series, retain) ? cluster.retain() : cluster.with(Field.RETAIN, retain).retain();
    Map<Integer, List<Checkpoint>> going = new HashMap<>();
    return Retention.surplus(cells, limit, now).stream()
        .filter(
            one ->
                Objects.equals(one.series(), series)
                    || (series == null && !hasOwnLimit(registers, one.series())))
        // Those beyond the present limit go anyway.
        .filter(
            one ->
                !going
                    .computeIfAbsent(
                        read(registers, one.series()).retain(),
                        present -> Retention.surplus(cells, present, now))
                    .contains(one))
        .toList();
  }

  private static boolean hasOwnLimit(
      Function<String, Optional<RegisterCell>> registers, @Nullable String series) {
    return registers
        .apply(register(Field.RETAIN, series))
        .filter(one -> !one.deleted())
        .isPresent();
  }

  private static boolean isReset(@Nullable String series, String value) {
    return series != null && value.isEmpty();
  }

  private static String register(Field field, @Nullable String series) {
    return series == null ? field.register() : field.register() + "/" + series;
  }
}
