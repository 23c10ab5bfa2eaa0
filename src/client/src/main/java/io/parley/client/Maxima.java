package io.parley.client;

import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.watch.Selector;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * The maxima whose names begin with a prefix.
 *
 * @since 1.0.0
 */
public final class Maxima {
  private final Nodes nodes;
  private final String prefix;

  Maxima(Nodes nodes, String prefix) {
    this.nodes = nodes;
    this.prefix = prefix;
  }

  /** Their values, ordered by name. Each 1,000 take a request, so this is no snapshot. */
  public Map<String, Long> list() {
    return Outcome.of(listAsync());
  }

  /** As {@link #list}, without waiting. */
  public CompletableFuture<Map<String, Long>> listAsync() {
    return nodes
        .items(ItemType.MAXIMUM)
        .list(prefix, _ -> true, (_, item) -> Maximum.value(item).orElseThrow());
  }

  /**
   * As {@link Counters#map}.
   *
   * @since 1.2.0
   */
  public LiveMap<Long> map() {
    return new LiveMap<>(
        nodes,
        Selector.prefix(Selector.Kind.MAXIMUM, prefix),
        event -> Long.valueOf(event.text("value")));
  }

  /**
   * As {@link Maximum#watch}, for each maximum that exists or is created. Reports name and value.
   */
  public Watch watch(BiConsumer<String, OptionalLong> listener) {
    return new Watch(
        nodes,
        Selector.prefix(Selector.Kind.MAXIMUM, prefix),
        (name, event) -> listener.accept(name, Maximum.shown(event)));
  }
}
