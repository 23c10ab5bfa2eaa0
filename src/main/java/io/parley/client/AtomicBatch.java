package io.parley.client;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Collects writes that one node commits together or not at all. Nothing is sent before {@link
 * #commit}. Not thread-safe.
 */
public final class AtomicBatch {
  private enum Kind {
    ENTRY,
    COUNTER,
    MAXIMUM,
    REGISTER
  }

  private record Write(Kind kind, String name, String line) {}

  private final List<Write> writes = new ArrayList<>();
  private Nodes nodes;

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

  /** Appends an entry to the log. */
  public <T> AtomicBatch append(T value, Codec<? super T> codec) {
    return with(Kind.ENTRY, "", EventLog.appending(value, codec, AppendOptions.DEFAULT));
  }

  /** As {@link Counter#add}. Adding 0 writes nothing, and has no result. */
  public AtomicBatch add(Counter counter, long change) {
    return change == 0 ? this : with(Kind.COUNTER, counter.name(), counter.adding(change));
  }

  /** As {@link Maximum#raise}. */
  public AtomicBatch raise(Maximum maximum, long value) {
    return with(Kind.MAXIMUM, maximum.name(), maximum.raising(value));
  }

  /** As {@link Register#put}. */
  public <T> AtomicBatch put(Register<T> register, T value) {
    return with(Kind.REGISTER, register.name(), register.putting(value));
  }

  /** As {@link Register#create}. If the register is set, the whole batch is refused. */
  public <T> AtomicBatch create(Register<T> register, T value) {
    return with(Kind.REGISTER, register.name(), register.creating(value));
  }

  /** As {@link Register#replace}. If the stamp differs, the whole batch is refused. */
  public <T> AtomicBatch replace(Register<T> register, String stamp, T value) {
    return with(Kind.REGISTER, register.name(), register.replacing(stamp, value));
  }

  /** As {@link Register#delete}. */
  public AtomicBatch delete(Register<?> register) {
    return with(Kind.REGISTER, register.name(), register.deleting());
  }

  private AtomicBatch with(Kind kind, String name, String line) {
    writes.add(new Write(kind, name, line));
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
    List<Write> sent = List.copyOf(writes);
    if (sent.isEmpty()) {
      return CompletableFuture.completedFuture(result(sent, List.of()));
    }
    String lines = sent.stream().map(Write::line).collect(Collectors.joining("\n"));
    return nodes
        .write(lines, Line.Repetition.ATOMIC)
        .thenApply(items -> result(sent, Json.items(items)));
  }

  private static BatchResult result(List<Write> sent, List<String> items) {
    List<Appended> entries = new ArrayList<>();
    Map<String, BigInteger> counters = new HashMap<>();
    Map<String, Long> maxima = new HashMap<>();
    Map<String, String> stamps = new HashMap<>();
    for (int i = 0; i < sent.size(); i++) {
      Write write = sent.get(i);
      String body = Json.members(items.get(i)).json("body");
      switch (write.kind()) {
        case ENTRY -> entries.add(Appended.of(Json.members(body)));
        case COUNTER -> counters.put(write.name(), Counter.value(body));
        case MAXIMUM -> maxima.put(write.name(), Maximum.parse(body));
        case REGISTER -> stamps.put(write.name(), Register.stamp(body));
      }
    }
    return new BatchResult(entries, counters, maxima, stamps);
  }
}
