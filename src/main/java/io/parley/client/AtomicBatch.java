package io.parley.client;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects writes that one node commits together or not at all. Nothing is sent before {@link
 * #commit}. Not thread-safe.
 */
public final class AtomicBatch {
  private enum Kind {
    ENTRY,
    COUNTER,
    MAXIMUM,
    REGISTER,
    COUNTER_RESET,
    MAXIMUM_RESET
  }

  /**
   * @param line empty for an append, which gets a new id in each commit
   */
  private record Part(Kind kind, String name, String line, @Nullable Append append) {
    boolean needsStreams() {
      return append != null && append.needsStreams();
    }

    boolean hasIdentity() {
      return append != null && append.hasIdentity();
    }

    String json(boolean identified) {
      if (append == null) {
        return line;
      }
      return (identified ? append.identified(Append.newId()) : append).json();
    }
  }

  private final List<Part> writes = new ArrayList<>();
  private Nodes nodes;
  private boolean needsRetention;

  AtomicBatch(Nodes nodes) {
    this.nodes = nodes;
  }

  /**
   * Sets the batch's level instead of the client's. The levels of its counters, maxima and
   * registers do not apply.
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
        new Append(
            stream.stream(), codec.mediaType(), bytes, options.requireOnlyAttributes("a batch"));
    writes.add(new Part(Kind.ENTRY, "", "", append));
    return this;
  }

  /** Appends an entry to a typed stream. */
  public <T> AtomicBatch append(TypedStream<T> stream, T value) {
    return append(stream, value, AppendOptions.DEFAULT);
  }

  /** As {@link #append(EventLog, Object, Codec, AppendOptions)}, to a typed stream. */
  public <T> AtomicBatch append(TypedStream<T> stream, T value, AppendOptions options) {
    return append(stream.log(), value, stream.codec(), options);
  }

  /** As {@link Counter#add}. Adding 0 writes nothing, and has no result. */
  public AtomicBatch add(Counter counter, long change) {
    return change == 0 ? this : with(Kind.COUNTER, counter.name(), counter.adding(change));
  }

  /** As {@link Maximum#raise}. */
  public AtomicBatch raise(Maximum maximum, long value) {
    return with(Kind.MAXIMUM, maximum.name(), maximum.raising(value));
  }

  /** As {@link Counter#reset}. The result has no value for it, unless a later write sets one. */
  public AtomicBatch reset(Counter counter) {
    needsRetention = true;
    return with(Kind.COUNTER_RESET, counter.name(), counter.resetting());
  }

  /** As {@link #reset(Counter)}, for a maximum. */
  public AtomicBatch reset(Maximum maximum) {
    needsRetention = true;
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

  private AtomicBatch withValue(Register<?> register, String line) {
    needsRetention |= register.isExpiring();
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
    return nodes.write(write(sent)).thenApply(items -> result(sent, Json.items(items)));
  }

  OrderedWrite forOutbox() {
    return OrderedWrite.batch(nodes.level(), writes.stream().map(part -> part.json(true)));
  }

  private Write write(List<Part> parts) {
    boolean needsStreams = parts.stream().anyMatch(Part::needsStreams);
    String lines =
        parts.stream().map(part -> part.json(needsStreams)).collect(Collectors.joining("\n"));
    if (parts.stream().anyMatch(part -> part.kind() != Kind.ENTRY)) {
      // Another node would skip the appends, but repeat the other writes.
      return Write.atomicUpdate(lines, needsStreams, needsRetention);
    }
    return needsStreams
        ? Write.identified(lines, Line.Repetition.ATOMIC)
        : Write.plainAppends(lines, Line.Repetition.ATOMIC);
  }

  private static BatchResult result(List<Part> sent, List<String> items) {
    List<Appended> entries = new ArrayList<>();
    Map<String, BigInteger> counters = new HashMap<>();
    Map<String, Long> maxima = new HashMap<>();
    Map<String, String> stamps = new HashMap<>();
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
        case COUNTER_RESET -> counters.remove(write.name());
        case MAXIMUM_RESET -> maxima.remove(write.name());
      }
    }
    return new BatchResult(entries, counters, maxima, stamps);
  }
}
