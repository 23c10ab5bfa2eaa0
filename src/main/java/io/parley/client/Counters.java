package io.parley.client;

import java.math.BigInteger;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The counters whose names begin with a prefix. */
public final class Counters {
  private final Nodes nodes;
  private final String prefix;

  Counters(Nodes nodes, String prefix) {
    this.nodes = nodes;
    this.prefix = prefix;
  }

  /** Their values, ordered by name. Each 1,000 take a request, so this is no snapshot. */
  public Map<String, BigInteger> list() {
    return Outcome.of(listAsync());
  }

  /** As {@link #list}, without waiting. */
  public CompletableFuture<Map<String, BigInteger>> listAsync() {
    return new Listing(nodes, "counters", prefix).read(Counter::value);
  }

  /**
   * Their values in memory, which follow the cluster. A counter that was reset has none. It returns
   * at once, so the map is empty and stale at first.
   */
  public LiveMap<BigInteger> map() {
    return new LiveMap<>(
        nodes,
        Selector.prefix(Selector.Kind.COUNTER, prefix),
        event -> new BigInteger(event.text("value")));
  }

  /**
   * As {@link Counter#watch}, for each counter that exists or is created. Reports name and value.
   */
  public Watch watch(BiConsumer<String, BigInteger> listener) {
    return nodes
        .watches()
        .add(
            Selector.prefix(Selector.Kind.COUNTER, prefix),
            (name, event) -> listener.accept(name, Counter.shown(event)));
  }
}
