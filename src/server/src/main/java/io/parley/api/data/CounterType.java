package io.parley.api.data;

import io.parley.api.http.JsonFields;
import io.parley.api.response.DataWrite;
import io.parley.api.text.Json;
import io.parley.crdt.PnCounter;
import io.parley.node.DataServices;
import io.parley.node.NodeStatus;
import io.parley.node.state.CounterService;
import io.parley.node.state.Repetition;
import io.parley.node.writer.Write;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedPage;
import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.lane.Change;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Optional;

/** Numbers that every node can add to. */
public final class CounterType implements DataType<PnCounter> {
  static final String AT_LEAST = "atLeast";
  static final List<String> INCREMENT_FIELDS = List.of("by");
  static final List<String> DECREMENT_FIELDS = List.of("by", AT_LEAST);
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
        batchOp("increment", 1, INCREMENT_FIELDS),
        batchOp("decrement", -1, DECREMENT_FIELDS),
        new BatchOp(
            CounterCell.KIND,
            RESET,
            List.of(),
            (data, name, fields) -> () -> resetting(data, name),
            Resets.repeater(Change.REPEATABLE)));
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

  /** A counter that was reset has the value 0. */
  @Override
  public JsonObjectBuilder deletedEvent(String name) {
    return DataType.super.deletedEvent(name).add("value", "0");
  }

  public static long by(JsonFields fields) {
    return fields.whole("by", 1, Long.MAX_VALUE).orElse(1L);
  }

  static Optional<Long> floor(JsonFields fields) {
    return fields.whole(AT_LEAST, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** Only a negative change may have a floor. */
  DataWrite<PnCounter> adding(DataServices data, String name, long change, Optional<Long> floor) {
    return new DataWrite<>(
        write(data, name, change, floor),
        counter -> json(name, counter),
        request(change > 0 ? "increment" : "decrement", name, Math.abs(change), floor));
  }

  DataWrite<PnCounter> resetting(DataServices data, String name) {
    return Resets.write(RESET, name, data.counters().resetting(name));
  }

  /** A line responds with only the name and value, because the rest may be long. */
  private static BatchOp batchOp(String op, int sign, List<String> known) {
    return new BatchOp(
        CounterCell.KIND,
        op,
        known,
        (data, name, fields) -> {
          long change = sign * by(fields);
          Optional<Long> floor = floor(fields);
          return () ->
              new DataWrite<>(
                  write(data, name, change, floor),
                  counter -> CounterJson.brief(name, counter),
                  // This differs from a single request, and must stay so, because its hash is
                  // stored.
                  request("count", name, change, floor));
        },
        (_, name, fields) ->
            new Repetition<>(
                new Change(Change.Type.ADD, name, sign * by(fields)),
                (batch, _) -> CounterJson.brief(name, batch.counter(name))));
  }

  /** Identifies the request under an idempotency key. Its hash is stored, so its form must stay. */
  private static List<?> request(String op, String name, long amount, Optional<Long> floor) {
    return floor.isEmpty() ? List.of(op, name, amount) : List.of(op, name, amount, floor.get());
  }

  private static Write<PnCounter> write(
      DataServices data, String name, long change, Optional<Long> floor) {
    if (change > 0) {
      return data.counters().incrementing(name, change);
    }
    return floor.isEmpty()
        ? data.counters().decrementing(name, -change)
        : data.counters().decrementing(name, -change, floor.get());
  }
}
