package io.parley.client;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A number that only rises. Its value is the greatest that any node was given. */
public final class Maximum {
  private final Nodes nodes;
  private final String name;

  Maximum(Nodes nodes, String name) {
    this.nodes = nodes;
    this.name = name;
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
    return nodes.write(raising(value), Line.Repetition.UPDATE).thenApply(Maximum::parse);
  }

  String raising(long value) {
    return "{\"op\":\"raise\",\"name\":" + Json.quoted(name) + ",\"value\":\"" + value + "\"}";
  }

  /** The value at the responding node; empty if it was never raised. */
  public OptionalLong value() {
    return Outcome.of(valueAsync());
  }

  /** As {@link #value}, without waiting. */
  public CompletableFuture<OptionalLong> valueAsync() {
    return nodes
        .find("maxima/" + Nodes.segment(name))
        .thenApply(found -> found.stream().map(Calls::json).mapToLong(Maximum::parse).findAny());
  }

  /** As {@link Counter#watch}. A maximum that was never raised is reported as empty. */
  public Watch watch(Consumer<OptionalLong> listener) {
    return nodes
        .watches()
        .add(
            Selector.name(Selector.Kind.MAXIMUM, name),
            (unused, event) -> listener.accept(shown(event)));
  }

  static OptionalLong shown(Optional<JsonObject> event) {
    return event.stream().mapToLong(now -> Long.parseLong(now.text("value"))).findAny();
  }

  static long parse(String maximum) {
    return Long.parseLong(Json.members(maximum).value());
  }
}
