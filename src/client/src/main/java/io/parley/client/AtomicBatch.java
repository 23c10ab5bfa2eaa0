package io.parley.client;

import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.operation.Append;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Result;
import io.parley.client.internal.outbox.OrderedWrite;
import io.parley.client.internal.write.Write;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Collects writes that one node commits together or not at all. Nothing is sent before {@link
 * #commit}. Not thread-safe.
 *
 * @since 1.0.0
 */
public final class AtomicBatch {
  private final List<Operation> writes = new ArrayList<>();
  private Nodes nodes;

  /** The only node that may get the batch; null if it has no floor. */
  private @Nullable String floorNode;

  AtomicBatch(Nodes nodes) {
    this.nodes = nodes;
  }

  /**
   * Sets the batch's level instead of the client's. The levels of its counters, maxima, registers,
   * sets and maps do not apply.
   */
  public AtomicBatch level(ReplicationLevel level) {
    nodes = nodes.withLevel(level);
    return this;
  }

  /** Appends an entry to the stream {@code default}. */
  public <T> AtomicBatch append(T value, Codec<? super T> codec) {
    return append(new EventLog(nodes), value, codec);
  }

  /** Appends an entry to a {@link Parley#stream}. */
  public <T> AtomicBatch append(EventLog stream, T value, Codec<? super T> codec) {
    return append(stream, value, codec, AppendOptions.DEFAULT);
  }

  /**
   * Appends with a key or an identity; other options are refused. A duplicate is skipped, but the
   * batch's other writes still take effect.
   */
  public <T> AtomicBatch append(
      EventLog stream, T value, Codec<? super T> codec, AppendOptions options) {
    // A copy, because the caller may reuse its array before the commit.
    byte[] bytes = codec.encode(value).clone();
    return with(
        options.requireOnlyAttributes("a batch").append(stream.stream(), codec.mediaType(), bytes));
  }

  /**
   * Appends an entry to a typed stream.
   *
   * @since 1.1.0
   */
  public <T> AtomicBatch append(TypedStream<T> stream, T value) {
    return append(stream, value, AppendOptions.DEFAULT);
  }

  /**
   * As {@link #append(EventLog, Object, Codec, AppendOptions)}, to a typed stream.
   *
   * @since 1.1.0
   */
  public <T> AtomicBatch append(TypedStream<T> stream, T value, AppendOptions options) {
    return append(stream.log(), value, stream.codec(), options);
  }

  /** As {@link Counter#add}. Adding 0 writes nothing, and has no result. */
  public AtomicBatch add(Counter counter, long change) {
    return change == 0 ? this : with(new Operation.Add(counter.name(), change));
  }

  /**
   * As {@link Counter#trySubtract}. The batch then goes only to the floor's node, so all its floors
   * must name the same one. If a counter would fall below its floor, {@link #commit} throws a
   * {@link BelowFloorException}.
   *
   * @since 1.2.0
   */
  public AtomicBatch subtract(Counter counter, long amount, Floor floor) {
    Operation subtraction = new Operation.Subtract(counter.name(), amount, floor.atLeast());
    if (floorNode != null && !floorNode.equals(floor.node())) {
      throw new IllegalArgumentException(
          "One node commits a batch, but its floors name %s and %s. Use a batch for each node"
              .formatted(floorNode, floor.node()));
    }
    floorNode = floor.node();
    return with(subtraction);
  }

  /** As {@link Maximum#raise}. */
  public AtomicBatch raise(Maximum maximum, long value) {
    return with(new Operation.Raise(maximum.name(), value));
  }

  /** As {@link Counter#reset}. The result has no value for it, unless a later write sets one. */
  public AtomicBatch reset(Counter counter) {
    return with(new Operation.ResetCounter(counter.name()));
  }

  /** As {@link #reset(Counter)}, for a maximum. */
  public AtomicBatch reset(Maximum maximum) {
    return with(new Operation.ResetMaximum(maximum.name()));
  }

  /** As {@link Register#put}. */
  public <T> AtomicBatch put(Register<T> register, T value) {
    return with(register.putting(value, Condition.NONE));
  }

  /** As {@link Register#create}. If the register is set, the whole batch is refused. */
  public <T> AtomicBatch create(Register<T> register, T value) {
    return with(register.putting(value, Condition.ABSENT));
  }

  /** As {@link Register#replace}. If the stamp differs, the whole batch is refused. */
  public <T> AtomicBatch replace(Register<T> register, String stamp, T value) {
    return with(register.putting(value, new Condition.Unchanged(stamp)));
  }

  /** As {@link Register#delete}. */
  public AtomicBatch delete(Register<?> register) {
    return with(new Operation.Delete(register.name()));
  }

  /**
   * As {@link ParleySet#add}.
   *
   * @since 1.2.0
   */
  public AtomicBatch add(ParleySet set, String member) {
    return with(set.lines.writing(member, Optional.empty(), Condition.NONE));
  }

  /**
   * As {@link ParleySet#remove(String)}.
   *
   * @since 1.2.0
   */
  public AtomicBatch remove(ParleySet set, String member) {
    return with(set.lines.removing(member, Condition.NONE));
  }

  /**
   * As {@link ParleySet#remove(String, String)}.
   *
   * @since 1.2.0
   */
  public AtomicBatch remove(ParleySet set, String member, String version) {
    return with(set.lines.removing(member, new Condition.Replacing(version)));
  }

  /**
   * As {@link ParleyMap#put(String, Object)}.
   *
   * @since 1.2.0
   */
  public <V> AtomicBatch put(ParleyMap<V> map, String key, V value) {
    return with(map.lines.writing(key, map.encoded(value), Condition.NONE));
  }

  /**
   * As {@link ParleyMap#put(String, Object, String)}.
   *
   * @since 1.2.0
   */
  public <V> AtomicBatch put(ParleyMap<V> map, String key, V value, String version) {
    return with(map.lines.writing(key, map.encoded(value), new Condition.Replacing(version)));
  }

  /**
   * As {@link ParleyMap#create}. If the key has a value, the whole batch is refused.
   *
   * @since 1.2.0
   */
  public <V> AtomicBatch create(ParleyMap<V> map, String key, V value) {
    return with(map.lines.writing(key, map.encoded(value), Condition.ABSENT));
  }

  /**
   * As {@link ParleyMap#remove(String)}.
   *
   * @since 1.2.0
   */
  public AtomicBatch remove(ParleyMap<?> map, String key) {
    return with(map.lines.removing(key, Condition.NONE));
  }

  /**
   * As {@link ParleyMap#remove(String, String)}.
   *
   * @since 1.2.0
   */
  public AtomicBatch remove(ParleyMap<?> map, String key, String version) {
    return with(map.lines.removing(key, new Condition.Replacing(version)));
  }

  private AtomicBatch with(Operation operation) {
    writes.add(operation);
    return this;
  }

  /**
   * Commits the writes once, even if it takes retries. Another call writes them again.
   *
   * @throws RefusedException for the first write that the node rejects; nothing has changed
   */
  public BatchResult commit() {
    return Outcome.of(commitAsync());
  }

  /** As {@link #commit}, without waiting. */
  public CompletableFuture<BatchResult> commitAsync() {
    List<Operation> sent = List.copyOf(writes);
    if (sent.isEmpty()) {
      return CompletableFuture.completedFuture(result(sent, List.of()));
    }
    return send(Write.atomic(identified(sent)))
        .thenApply(lines -> result(sent, ((Result.Lines) lines).results()));
  }

  private CompletableFuture<Result> send(Write write) {
    return (floorNode == null ? nodes : nodes.at(floorNode)).write(write);
  }

  OrderedWrite forOutbox() {
    if (floorNode != null) {
      throw new IllegalArgumentException(
          "An outbox cannot take a batch with a floor, which would be checked only after the transaction has committed. Commit that batch directly");
    }
    return OrderedWrite.batch(nodes.level(), identified(writes));
  }

  /**
   * Gives each append without an identity a new id. They share a random one, to which each adds its
   * position.
   */
  private static List<Operation> identified(List<Operation> writes) {
    if (writes.stream().noneMatch(Append.class::isInstance)) {
      return writes;
    }
    String id = Append.newId();
    return IntStream.range(0, writes.size())
        .mapToObj(
            i ->
                writes.get(i) instanceof Append append
                    ? append.identified(id + "." + i)
                    : writes.get(i))
        .toList();
  }

  private static BatchResult result(List<Operation> sent, List<Result> results) {
    List<Appended> entries = new ArrayList<>();
    Map<String, BigInteger> counters = new HashMap<>();
    Map<String, Long> maxima = new HashMap<>();
    Map<String, String> stamps = new HashMap<>();
    List<Written> elements = new ArrayList<>();
    for (int i = 0; i < sent.size(); i++) {
      Result result = results.get(i);
      Optional<BigInteger> value =
          result instanceof Result.Amount amount ? amount.value() : Optional.empty();
      switch (sent.get(i)) {
        case Append append ->
            entries.add(((Result.EntryAppended) result).shown(append.hasIdentity()));
        case Operation.Add add -> value.ifPresent(sum -> counters.put(add.name(), sum));
        case Operation.Subtract subtract ->
            value.ifPresent(sum -> counters.put(subtract.name(), sum));
        case Operation.ResetCounter(String name) -> counters.remove(name);
        case Operation.Raise raise ->
            value.ifPresent(max -> maxima.put(raise.name(), max.longValueExact()));
        case Operation.ResetMaximum(String name) -> maxima.remove(name);
        case Operation.Put put -> stamps.put(put.name(), ((Result.Stamped) result).stamp());
        case Operation.Delete(String name) -> stamps.put(name, ((Result.Stamped) result).stamp());
        case Operation.PutElement _ -> elements.add(((Result.ElementWritten) result).written());
        case Operation.RemoveElement _, Operation.RenewElement _, Operation.StoredAppend _ -> {}
      }
    }
    return new BatchResult(entries, counters, maxima, stamps, elements);
  }
}
