package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Result;
import io.parley.client.internal.watch.Selector;
import io.parley.client.internal.write.Write;
import java.math.BigInteger;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A number that all nodes can change concurrently. Its value is the sum of all changes.
 *
 * @since 1.0.0
 */
public final class Counter {
  private final Nodes nodes;
  private final String name;

  Counter(Nodes nodes, String name) {
    this.nodes = nodes;
    this.name = Arguments.wellFormed(name);
  }

  /** The same counter, with another replication level for writes. */
  public Counter withLevel(ReplicationLevel level) {
    return new Counter(nodes.withLevel(level), name);
  }

  /** Its name. */
  public String name() {
    return name;
  }

  /** Adds a number, which may be negative. Returns the new value at the node that answered. */
  public BigInteger add(long change) {
    return Outcome.of(addAsync(change));
  }

  /** As {@link #add}, without waiting. */
  public CompletableFuture<BigInteger> addAsync(long change) {
    if (change == 0) {
      return valueAsync();
    }
    return nodes
        .write(Write.of(new Operation.Add(name, change)))
        .thenApply(result -> ((Result.Amount) result).require());
  }

  /**
   * Subtracts a positive amount, unless the value at the floor's node would fall below the floor.
   * The caller needs the right to read the counter.
   *
   * @return false if nothing was subtracted
   * @since 1.2.0
   */
  public boolean trySubtract(long amount, Floor floor) {
    return Outcome.of(trySubtractAsync(amount, floor));
  }

  /**
   * As {@link #trySubtract}, without waiting.
   *
   * @since 1.2.0
   */
  public CompletableFuture<Boolean> trySubtractAsync(long amount, Floor floor) {
    Write write = Write.of(new Operation.Subtract(name, amount, floor.atLeast()));
    return nodes
        .at(floor.node())
        .write(write)
        .thenApply(response -> true)
        .exceptionallyCompose(
            failure ->
                Calls.cause(failure) instanceof BelowFloorException
                    ? CompletableFuture.completedFuture(false)
                    : CompletableFuture.failedFuture(failure));
  }

  /**
   * Removes what the responding node has counted, and with it the name. Changes that it has not
   * received survive, and concurrent resets remove nothing twice. It resets once, even if it takes
   * retries.
   *
   * <p>It reports no amount, because resets at two nodes would each report the same one. To take an
   * amount exactly once, {@link AtomicBatch#subtract subtract} it with a floor.
   */
  public void reset() {
    Outcome.of(resetAsync());
  }

  /** As {@link #reset}, without waiting. */
  public CompletableFuture<Void> resetAsync() {
    return nodes.write(Write.of(new Operation.ResetCounter(name))).thenAccept(response -> {});
  }

  /** The value at the node that answers; 0 if nobody has counted yet. */
  public BigInteger value() {
    return nodes.items(ItemType.COUNTER).read(name, "", Counter::value).orElse(BigInteger.ZERO);
  }

  /** As {@link #value}, without waiting. */
  public CompletableFuture<BigInteger> valueAsync() {
    return nodes
        .items(ItemType.COUNTER)
        .readAsync(name, "", Counter::value)
        .thenApply(found -> found.orElse(BigInteger.ZERO));
  }

  /**
   * Reports the current value, which is 0 if the counter is not set, and then its changes. It may
   * skip changes, but never the latest. Callbacks of one {@link Parley} run one at a time, so they
   * must not block. After a node fails, the value may briefly be an older one. It is 0 if all
   * writes to the counter were lost.
   */
  public Watch watch(Consumer<BigInteger> listener) {
    return new Watch(
        nodes,
        Selector.name(Selector.Kind.COUNTER, name),
        (_, event) -> listener.accept(shown(event)));
  }

  static BigInteger shown(Optional<JsonObject> event) {
    return event.map(now -> new BigInteger(now.text("value"))).orElse(BigInteger.ZERO);
  }

  static BigInteger value(Item counter) {
    return ((Item.Amount) counter).value();
  }
}
