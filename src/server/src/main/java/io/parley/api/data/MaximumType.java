package io.parley.api.data;

import io.parley.api.http.JsonFields;
import io.parley.api.problem.RequestException;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.state.Repetition;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.CellKind;
import io.parley.replica.MaxCell;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.lane.Change;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Numbers that rise until they are reset. */
public final class MaximumType implements DataType<MaxCell> {
  private static final String RESET = "resetMaximum";

  @Override
  public String singular() {
    return "maximum";
  }

  @Override
  public String plural() {
    return "maxima";
  }

  @Override
  public CellKind<?> kind() {
    return MaxCell.KIND;
  }

  @Override
  public List<BatchOp> batchOps() {
    return List.of(
        new BatchOp(
            MaxCell.KIND, "raise", List.of("value"), this::raiseLine, MaximumType::raisedAgain),
        // A late copy of a reset would also remove smaller values that were raised after it.
        new BatchOp(
            MaxCell.KIND,
            RESET,
            List.of(),
            (data, name, fields) -> () -> resetting(data, name),
            Resets.repeater(Change.ONCE)));
  }

  @Override
  public Optional<MaxCell> read(DataServices data, String name) {
    return MaxCell.greatest(data.cells().read(MaxCell.KIND, name));
  }

  @Override
  public NamedPage<Item> list(
      NamedCellReader reader, NodeStatus node, String prefix, String after, int max) {
    return reader
        .maxima(prefix, after, max)
        .map(cell -> new Item(cell.name(), () -> json(cell.name(), cell)));
  }

  @Override
  public JsonObjectBuilder json(String name, MaxCell cell) {
    return json(name, cell.value());
  }

  private static JsonObjectBuilder json(String name, long value) {
    return Json.object().add("name", name).add("value", Long.toString(value));
  }

  @Override
  public Optional<byte[]> event(
      DataServices data, String name, List<? extends NamedCell> cells, ReplicaState state) {
    return MaxCell.greatest(DataType.cellsOf(MaxCell.KIND, cells))
        .map(cell -> Long.toString(cell.value()))
        .map(value -> Json.bytes(Json.object().add(singular(), name).add("value", value)));
  }

  public static long value(JsonFields fields) {
    return fields
        .whole("value", Long.MIN_VALUE, Long.MAX_VALUE)
        .orElseThrow(() -> RequestException.invalid("value: got none, want a whole number"));
  }

  DataWrite<MaxCell> raising(DataServices data, String name, long value) {
    return new DataWrite<>(
        data.cells().writing(kind(), name, batch -> MaxCell.raise(batch, name, value)),
        cell -> json(name, cell),
        List.of("raise", name, value));
  }

  DataWrite<Optional<MaxCell>> resetting(DataServices data, String name) {
    return Resets.write(RESET, name, data.cells().removing(batch -> MaxCell.reset(batch, name)));
  }

  private static Repetition<JsonObjectBuilder> raisedAgain(
      DataServices data, String name, JsonFields fields) {
    long value = value(fields);
    return new Repetition<>(
        new Change(Change.Type.RAISE, name, 0),
        (batch, _) ->
            json(
                name,
                MaxCell.greatest(batch.named(MaxCell.KIND, name))
                    .map(present -> Math.max(present.value(), value))
                    .orElse(value)));
  }

  private Supplier<DataWrite<?>> raiseLine(DataServices data, String name, JsonFields fields) {
    long value = value(fields);
    return () -> raising(data, name, value);
  }
}
