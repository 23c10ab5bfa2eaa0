package io.parley.client;

import io.parley.client.internal.call.ElementLines;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.outbox.OrderedWrite;
import io.parley.client.internal.write.Append;
import io.parley.client.internal.write.Line;
import io.parley.client.internal.write.Write;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects writes that one node commits together or not at all. Nothing is sent before {@link
 * #commit}. Not thread-safe.
 *
 * @since 1.0.0
 */
public final class AtomicBatch {
  private enum Kind {
    ENTRY,
    COUNTER,
    MAXIMUM,
    REGISTER,
    ELEMENT,
    COUNTER_RESET,
    MAXIMUM_RESET
  }

  /**
   * One write of the batch.
   *
   * @param name the counter, maximum or register under which the result is reported; otherwise
   *     empty
   * @param line its JSON; empty for an append, which gets a new id in each commit
   */
  private record Part(Kind kind, String name, String line, @Nullable Append append) {
    boolean hasIdentity() {
      return append != null && append.hasIdentity();
    }

    /** Its JSON, in which an append without an identity has this id. */
    String json(String id) {
      return append == null ? line : append.identified(id).json();
    }
  }

  private final List<Part> writes = new ArrayList<>();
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
    Append append =
        options.requireOnlyAttributes("a batch").append(stream.stream(), codec.mediaType(), bytes);
    writes.add(new Part(Kind.ENTRY, "", "", append));
    return this;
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
    return change == 0 ? this : with(Kind.COUNTER, counter.name(), counter.adding(change));
  }

  /**
   * As {@link Counter#trySubtract}. The batch then goes only to the floor's node, so all its floors
   * must name the same one. If a counter would fall below its floor, {@link #commit} throws a
   * {@link BelowFloorException}.
   *
   * @since 1.2.0
   */
  public AtomicBatch subtract(Counter counter, long amount, Floor floor) {
    String line = counter.subtracting(amount, floor);
    if (floorNode != null && !floorNode.equals(floor.node())) {
      throw new IllegalArgumentException(
          "One node commits a batch, but its floors name %s and %s. Use a batch for each node"
              .formatted(floorNode, floor.node()));
    }
    floorNode = floor.node();
    return with(Kind.COUNTER, counter.name(), line);
  }

  /** As {@link Maximum#raise}. */
  public AtomicBatch raise(Maximum maximum, long value) {
    return with(Kind.MAXIMUM, maximum.name(), maximum.raising(value));
  }

  /** As {@link Counter#reset}. The result has no value for it, unless a later write sets one. */
  public AtomicBatch reset(Counter counter) {
    return with(Kind.COUNTER_RESET, counter.name(), counter.resetting());
  }

  /** As {@link #reset(Counter)}, for a maximum. */
  public AtomicBatch reset(Maximum maximum) {
    return with(Kind.MAXIMUM_RESET, maximum.name(), maximum.resetting());
  }

  /** As {@link Register#put}. */
  public <T> AtomicBatch put(Register<T> register, T value) {
    return withValue(register, register.putting(value));
  }

  /** As {@link Register#create}. If the register is set, the whole batch is refused. */
  public <T> AtomicBatch create(Register<T> register, T value) {
    return withValue(register, register.creating(value));
  }

  /** As {@link Register#replace}. If the stamp differs, the whole batch is refused. */
  public <T> AtomicBatch replace(Register<T> register, String stamp, T value) {
    return withValue(register, register.replacing(stamp, value));
  }

  /** As {@link Register#delete}. */
  public AtomicBatch delete(Register<?> register) {
    return with(Kind.REGISTER, register.name(), register.deleting());
  }

  /**
   * As {@link ParleySet#add}.
   *
   * @since 1.2.0
   */
  public AtomicBatch add(ParleySet set, String member) {
    return withElement(set.lines.writing(member, ""));
  }

  /**
   * As {@link ParleySet#remove(String)}.
   *
   * @since 1.2.0
   */
  public AtomicBatch remove(ParleySet set, String member) {
    return withElement(set.lines.removing(member, ""));
  }

  /**
   * As {@link ParleySet#remove(String, String)}.
   *
   * @since 1.2.0
   */
  public AtomicBatch remove(ParleySet set, String member, String version) {
    return withElement(set.lines.removing(member, ElementLines.replacing(version)));
  }

  /**
   * As {@link ParleyMap#put(String, Object)}.
   *
   * @since 1.2.0
   */
  public <V> AtomicBatch put(ParleyMap<V> map, String key, V value) {
    return withElement(map.lines.writing(key, map.fields(value)));
  }

  /**
   * As {@link ParleyMap#put(String, Object, String)}.
   *
   * @since 1.2.0
   */
  public <V> AtomicBatch put(ParleyMap<V> map, String key, V value, String version) {
    return withElement(map.lines.writing(key, map.fields(value) + ElementLines.replacing(version)));
  }

  /**
   * As {@link ParleyMap#create}. If the key has a value, the whole batch is refused.
   *
   * @since 1.2.0
   */
  public <V> AtomicBatch create(ParleyMap<V> map, String key, V value) {
    return withElement(map.lines.writing(key, map.fields(value) + ElementLines.IF_ABSENT));
  }

  /**
   * As {@link ParleyMap#remove(String)}.
   *
   * @since 1.2.0
   */
  public AtomicBatch remove(ParleyMap<?> map, String key) {
    return withElement(map.lines.removing(key, ""));
  }

  /**
   * As {@link ParleyMap#remove(String, String)}.
   *
   * @since 1.2.0
   */
  public AtomicBatch remove(ParleyMap<?> map, String key, String version) {
    return withElement(map.lines.removing(key, ElementLines.replacing(version)));
  }

  private AtomicBatch withElement(String line) {
    return with(Kind.ELEMENT, "", line);
  }

  private AtomicBatch withValue(Register<?> register, String line) {
    return with(Kind.REGISTER, register.name(), line);
  }

  private AtomicBatch with(Kind kind, String name, String line) {
    writes.add(new Part(kind, name, line, null));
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
    List<Part> sent = List.copyOf(writes);
    if (sent.isEmpty()) {
      return CompletableFuture.completedFuture(result(sent, List.of()));
    }
    return send(write(sent))
        .thenApply(body -> result(sent, Json.items(Json.members(body).json("items"))));
  }

  private CompletableFuture<String> send(Write write) {
    return (floorNode == null ? nodes : nodes.at(floorNode)).write(write);
  }

  OrderedWrite forOutbox() {
    if (floorNode != null) {
      throw new IllegalArgumentException(
          "An outbox cannot take a batch with a floor, which would be checked only after the transaction has committed. Commit that batch directly");
    }
    return OrderedWrite.batch(nodes.level(), lines(writes));
  }

  /** The JSON of each write. The appends share one random id, to which each adds its position. */
  private static Stream<String> lines(List<Part> parts) {
    String id = Append.newId();
    return IntStream.range(0, parts.size()).mapToObj(i -> parts.get(i).json(id + "." + i));
  }

  /**
   * Encodes the batch, and chooses where a retry may go. A batch of appends can be repeated at any
   * node.
   */
  private static Write write(List<Part> parts) {
    // Without a lane, a node would recognize the appends, but apply the other writes again.
    boolean onlyAppends = parts.stream().allMatch(part -> part.kind() == Kind.ENTRY);
    return Write.atomic(
        lines(parts).toList(), onlyAppends ? Line.Repetition.IDENTITY : Line.Repetition.LANE);
  }

  private static BatchResult result(List<Part> sent, List<String> items) {
    List<Appended> entries = new ArrayList<>();
    Map<String, BigInteger> counters = new HashMap<>();
    Map<String, Long> maxima = new HashMap<>();
    Map<String, String> stamps = new HashMap<>();
    List<Written> elements = new ArrayList<>();
    for (int i = 0; i < sent.size(); i++) {
      Part write = sent.get(i);
      String body = Json.members(items.get(i)).json("body");
      switch (write.kind()) {
        case ENTRY -> entries.add(Appended.of(Json.members(body), write.hasIdentity()));
        case COUNTER ->
            Json.members(body)
                .find("value")
                .ifPresent(value -> counters.put(write.name(), new BigInteger(value)));
        case MAXIMUM ->
            Json.members(body)
                .find("value")
                .ifPresent(value -> maxima.put(write.name(), Long.parseLong(value)));
        case REGISTER -> stamps.put(write.name(), Register.stamp(body));
        case ELEMENT -> {
          // Only an add or a put has a stamp. A removal has no place in the result.
          if (Json.members(body).has("stamp")) {
            elements.add(ElementLines.written(body));
          }
        }
        case COUNTER_RESET -> counters.remove(write.name());
        case MAXIMUM_RESET -> maxima.remove(write.name());
      }
    }
    return new BatchResult(entries, counters, maxima, stamps, elements);
  }
}
