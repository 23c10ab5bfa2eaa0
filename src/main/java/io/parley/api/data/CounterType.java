package io.parley.api.data;

import io.parley.api.http.JsonFields;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.crdt.PnCounter;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.state.CounterService;
import io.parley.node.writer.Write;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Optional;

/** Numbers that every node can add to. */
public final class CounterType implements DataType<PnCounter> {
  private static final String RESET = "resetCounter";

  @Override
  public String singular() {
    return "counter";
  }

  @Override
  public String plural() {
    return "counters";
  }

  @Override
  public CellKind<?> kind() {
    return CounterCell.KIND;
  }

  @Override
  public List<BatchOp> batchOps() {
    return List.of(
        batchOp("increment", 1),
        batchOp("decrement", -1),
        new BatchOp(
            CounterCell.KIND,
            RESET,
            List.of(),
            (data, name, fields) -> () -> resetting(data, name)));
  }

  @Override
  public Optional<PnCounter> read(DataServices data, String name) {
    return data.counters().read(name);
  }

  @Override
  public NamedPage<Item> list(
      NamedCellReader reader, NodeStatus node, String prefix, String after, int max) {
    return reader
        .counters(node.state(), prefix, after, max)
        .map(one -> new Item(one.name(), () -> CounterJson.brief(one.name(), one.counter())));
  }

  @Override
  public JsonObjectBuilder json(String name, PnCounter counter) {
    return CounterJson.of(name, counter);
  }

  @Override
  public JsonObjectBuilder withValue(String name, PnCounter counter) {
    return CounterJson.brief(name, counter);
  }

  @Override
  public List<String> ofTheLog() {
    return List.of(Counters.ACTIVITY, Counters.EVENTS);
  }

  @Override
  public Optional<byte[]> event(
      DataServices data, String name, List<? extends NamedCell> cells, ReplicaState state) {
    return CounterService.value(name, DataType.cellsOf(CounterCell.KIND, cells), state)
        .map(
            value ->
                Json.bytes(Json.object().add(singular(), name).add("value", value.toString())));
  }

  /** Older clients read only the value. */
  @Override
  public JsonObjectBuilder deletedEvent(String name) {
    return DataType.super.deletedEvent(name).add("value", "0");
  }

  public static long by(JsonFields fields) {
    return fields.whole("by", 1, Long.MAX_VALUE).orElse(1L);
  }

  DataWrite<PnCounter> adding(DataServices data, String name, long change) {
    return new DataWrite<>(
        write(data, name, change),
        counter -> json(name, counter),
        List.of(change > 0 ? "increment" : "decrement", name, Math.abs(change)));
  }

  DataWrite<PnCounter> resetting(DataServices data, String name) {
    return Resets.write(
        RESET, name, data.counters().resetting(name), before -> Optional.of(before.value()));
  }

  /** A line responds with only the name and value, because the rest may be long. */
  private static BatchOp batchOp(String op, int sign) {
    return new BatchOp(
        CounterCell.KIND,
        op,
        List.of("by"),
        (data, name, fields) -> {
          long change = sign * by(fields);
          return () ->
              new DataWrite<>(
                  write(data, name, change),
                  counter -> CounterJson.brief(name, counter),
                  List.of("count", name, change));
        });
  }

  private static Write<PnCounter> write(DataServices data, String name, long change) {
    return change > 0
        ? data.counters().incrementing(name, change)
        : data.counters().decrementing(name, -change);
  }
}
