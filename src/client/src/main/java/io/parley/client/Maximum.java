package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Result;
import io.parley.client.internal.watch.Selector;
import io.parley.client.internal.write.Write;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A number that only rises, until it is reset. Its value is the greatest that any node was given.
 *
 * @since 1.0.0
 */
public final class Maximum {
  private final Nodes nodes;
  private final String name;

  Maximum(Nodes nodes, String name) {
    this.nodes = nodes;
    this.name = Arguments.wellFormed(name);
  }

  /** The same maximum, with another replication level for writes. */
  public Maximum withLevel(ReplicationLevel level) {
    return new Maximum(nodes.withLevel(level), name);
  }

  /** Its name. */
  public String name() {
    return name;
  }

  /** Raises it to this value, if that is greater. Returns its value at the responding node. */
  public long raise(long value) {
    return Outcome.of(raiseAsync(value));
  }

  /** As {@link #raise}, without waiting. */
  public CompletableFuture<Long> raiseAsync(long value) {
    return nodes
        .write(Write.of(new Operation.Raise(name, value)))
        .thenApply(result -> ((Result.Amount) result).require().longValueExact());
  }

  /**
   * Removes the value, and with it the name. A raise that the responding node has not received
   * survives. Retries go only to that node, which resets once.
   */
  public void reset() {
    Outcome.of(resetAsync());
  }

  /** As {@link #reset}, without waiting. */
  public CompletableFuture<Void> resetAsync() {
    return nodes.write(Write.of(new Operation.ResetMaximum(name))).thenAccept(response -> {});
  }

  /** The value at the responding node; empty if it was never raised, or was reset. */
  public OptionalLong value() {
    return nodes
        .items(ItemType.MAXIMUM)
        .read(name, "", Maximum::value)
        .orElse(OptionalLong.empty());
  }

  /** As {@link #value}, without waiting. */
  public CompletableFuture<OptionalLong> valueAsync() {
    return nodes
        .items(ItemType.MAXIMUM)
        .readAsync(name, "", Maximum::value)
        .thenApply(found -> found.orElse(OptionalLong.empty()));
  }

  /** As {@link Counter#watch}. A maximum that was never raised is reported as empty. */
  public Watch watch(Consumer<OptionalLong> listener) {
    return new Watch(
        nodes,
        Selector.name(Selector.Kind.MAXIMUM, name),
        (_, event) -> listener.accept(shown(event)));
  }

  static OptionalLong shown(Optional<JsonObject> event) {
    return event.stream().mapToLong(now -> Long.parseLong(now.text("value"))).findAny();
  }

  static OptionalLong value(Item maximum) {
    return OptionalLong.of(((Item.Amount) maximum).value().longValueExact());
  }
}
