package io.parley.client;

import io.parley.client.internal.call.Listing;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.watch.Selector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * The registers whose names begin with a prefix.
 *
 * @param <T> the values
 * @since 1.0.0
 */
public final class Registers<T> {
  private final Nodes nodes;
  private final String prefix;
  private final Codec<T> codec;

  Registers(Nodes nodes, String prefix, Codec<T> codec) {
    this.nodes = nodes;
    this.prefix = prefix;
    this.codec = codec;
  }

  /** The names of those that are set, in order. Each 1,000 take a request. */
  public List<String> names() {
    return Outcome.of(namesAsync());
  }

  /** As {@link #names}, without waiting. */
  public CompletableFuture<List<String>> namesAsync() {
    return new Listing(nodes, "registers", prefix)
        .read(json -> json)
        .thenApply(items -> List.copyOf(items.keySet()));
  }

  /**
   * Their values, ordered by name. One request brings up to 1,000 of them, or 1 MiB. This is no
   * snapshot.
   *
   * @throws IllegalStateException naming a register that the codec cannot read
   */
  public Map<String, Stored<T>> list() {
    return Outcome.of(listAsync());
  }

  /** As {@link #list}, without waiting. */
  public CompletableFuture<Map<String, Stored<T>>> listAsync() {
    return nodes
        .items(ItemType.REGISTER)
        .list(prefix, _ -> true, (name, item) -> listed(name).decoded(item));
  }

  /**
   * Their values in memory, which follow the cluster. It returns at once, so the map is empty and
   * stale at first.
   *
   * @since 1.1.0
   */
  public RegisterMap<T> map() {
    return new RegisterMap<>(nodes, prefix, codec);
  }

  /**
   * As {@link Register#watch}, for each register that exists or is created. Reports name and value,
   * which is empty once a reported register is deleted.
   */
  public Watch watch(BiConsumer<String, Optional<Stored<T>>> listener) {
    return new Watch(
        nodes,
        Selector.prefix(Selector.Kind.REGISTER, prefix),
        (name, event) -> listener.accept(name, event.map(register(name)::shown)));
  }

  private Register<T> listed(String name) {
    return new Register<>(nodes, name, Register.naming("register \"" + name + "\"", codec));
  }

  private Register<T> register(String name) {
    return new Register<>(nodes, name, codec);
  }
}
