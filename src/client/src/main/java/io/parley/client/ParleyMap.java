package io.parley.client;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.ElementLines;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Outcome;
import io.parley.client.internal.claim.Claim;
import io.parley.client.internal.collection.MapView;
import io.parley.client.internal.http.ItemJson;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.CollectionType;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.operation.Expiry;
import io.parley.client.internal.operation.Item;
import io.parley.client.internal.operation.ItemType;
import io.parley.client.internal.operation.Value;
import io.parley.client.internal.watch.Selector;
import java.time.Duration;
import java.time.Instant;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A map that all nodes can change concurrently. It merges by key. A write or a removal replaces
 * only the values that it has seen, so concurrent writes of one key all stay until a later write
 * replaces them.
 *
 * @param <V> the values
 * @since 1.2.0
 */
public final class ParleyMap<V> {
  final ElementLines lines;
  private final Codec<V> codec;
  private final @Nullable BinaryOperator<V> merge;

  ParleyMap(Nodes nodes, String name, Codec<V> codec) {
    this(new ElementLines(nodes, CollectionType.MAP, name, Expiry.NEVER), codec, null);
  }

  private ParleyMap(ElementLines lines, Codec<V> codec, @Nullable BinaryOperator<V> merge) {
    this.lines = lines;
    this.codec = codec;
    this.merge = merge;
  }

  /** Its name. */
  public String name() {
    return lines.name();
  }

  /** The same map, with another replication level for writes. */
  public ParleyMap<V> withLevel(ReplicationLevel level) {
    return new ParleyMap<>(lines.withLevel(level), codec, merge);
  }

  /**
   * The same map, but each value that it writes disappears after this time, by the node's clock.
   */
  public ParleyMap<V> expiringAfter(Duration time) {
    return new ParleyMap<>(lines.expiring(new Expiry.After(time)), codec, merge);
  }

  /** As {@link #expiringAfter}, at a fixed time. */
  public ParleyMap<V> expiringAt(Instant time) {
    return new ParleyMap<>(lines.expiring(new Expiry.At(time)), codec, merge);
  }

  /**
   * The same map, but its reads combine concurrent values with this function. The function runs in
   * the caller's process, and gets the earlier value first. It may see the same values many times.
   */
  public ParleyMap<V> merging(BinaryOperator<V> function) {
    return new ParleyMap<>(lines, codec, Objects.requireNonNull(function, "function"));
  }

  /** A key's values at the node that responds; empty if it has none. */
  public Optional<Versioned<V>> get(String key) {
    return lines
        .items()
        .read(name(), Arguments.element("key", key), item -> versioned(item, codec));
  }

  /** As {@link #get}, without waiting. */
  public CompletableFuture<Optional<Versioned<V>>> getAsync(String key) {
    return lines
        .items()
        .readAsync(name(), Arguments.element("key", key), item -> versioned(item, codec));
  }

  /**
   * Whether the node that responds has a value for this key.
   *
   * @since 2.0.0
   */
  public boolean containsKey(String key) {
    return Outcome.of(containsKeyAsync(key));
  }

  /**
   * As {@link #containsKey}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Boolean> containsKeyAsync(String key) {
    return lines
        .items()
        .readAsync(name(), Arguments.element("key", key), _ -> true)
        .thenApply(Optional::isPresent);
  }

  /**
   * The values of those keys that have any, in the order of the keys. The reads share requests, but
   * are no snapshot.
   *
   * @since 2.0.0
   */
  public Map<String, Versioned<V>> getAll(Collection<String> keys) {
    return Outcome.of(getAllAsync(keys));
  }

  /**
   * As {@link #getAll}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Map<String, Versioned<V>>> getAllAsync(Collection<String> keys) {
    return lines.readAll(keys, this::listed);
  }

  /**
   * The number of keys. The node counts them at each call, but sends neither keys nor values.
   *
   * @since 2.0.0
   */
  public long size() {
    return Outcome.of(sizeAsync());
  }

  /**
   * As {@link #size}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Long> sizeAsync() {
    return lines.size();
  }

  private Versioned<V> versioned(JsonObject event) {
    return versioned(ItemJson.of(ItemType.MAP, event), codec);
  }

  /** Converts an item of a list, so that a failure of the codec names the key. */
  private Versioned<V> listed(String key, Item item) {
    return versioned(item, Register.naming("key \"" + key + "\" of map \"" + name() + "\"", codec));
  }

  private Versioned<V> versioned(Item item, Codec<V> reader) {
    Item.Values found = (Item.Values) item;
    List<Stored<V>> values = new ArrayList<>(found.values().size());
    found.values().forEach(one -> values.add(Register.decoded(one, reader)));
    // The merge runs from the oldest value on, because its function gets the earlier value first.
    V value = values.get(0).value();
    if (merge != null) {
      value = values.get(values.size() - 1).value();
      for (int i = values.size() - 2; i >= 0; i--) {
        value = merge.apply(value, values.get(i).value());
      }
    }
    return new Versioned<>(value, found.version(), values);
  }

  /**
   * All entries, ordered by key. One request brings up to 1,000 of them, or 1 MiB. This is no
   * snapshot.
   *
   * @throws IllegalStateException naming a key whose value the codec cannot read
   */
  public Map<String, Versioned<V>> entries() {
    return Outcome.of(entriesAsync());
  }

  /** As {@link #entries()}, without waiting. */
  public CompletableFuture<Map<String, Versioned<V>>> entriesAsync() {
    return lines.list(this::listed);
  }

  /**
   * Reads the {@link #entries()} into an unmodifiable map of plain values, ordered by key. A key
   * with concurrent values gets the latest one, or the result of the {@linkplain #merging merge
   * function}. Later writes do not change the returned map; for that, use {@link #live}.
   *
   * @throws IllegalStateException naming a key whose value the codec cannot read
   * @since 1.2.0
   */
  public Map<String, V> toMap() {
    return Outcome.of(toMapAsync());
  }

  /**
   * As {@link #toMap}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Map<String, V>> toMapAsync() {
    return lines.list((key, item) -> listed(key, item).value());
  }

  /**
   * This map as a writable {@link Map} of plain values, as in {@link #toMap}. Each of its calls
   * goes to a node, and its iterators read a page at a time. It writes no nulls.
   *
   * <p>It is no {@link java.util.concurrent.ConcurrentMap}, because nodes take writes without
   * asking each other. So two callers can both succeed with {@code putIfAbsent}, or overwrite each
   * other's {@code merge}. Use {@link #claim} and {@link #update} for those.
   *
   * @since 2.0.0
   */
  public Map<String, V> asMap() {
    return new MapView<>(
        this,
        () ->
            lines.iterator(
                (key, item) ->
                    new AbstractMap.SimpleImmutableEntry<>(key, listed(key, item).value())));
  }

  /** Writes a value in place of all that the node has under the key. */
  public Written put(String key, V value) {
    return Outcome.of(putAsync(key, value));
  }

  /** As {@link #put(String, V)}, without waiting. */
  public CompletableFuture<Written> putAsync(String key, V value) {
    return lines.write(key, encoded(value), Condition.NONE);
  }

  /**
   * Writes each value as {@link #put(String, Object)} does. This is not atomic, so some may be
   * written even if it fails. To write all or none, use an {@link AtomicBatch}.
   *
   * @since 2.0.0
   */
  public void putAll(Map<String, ? extends V> values) {
    Outcome.of(putAllAsync(values));
  }

  /**
   * As {@link #putAll}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Void> putAllAsync(Map<String, ? extends V> values) {
    return lines.sendAll(
        values.entrySet().stream()
            .map(one -> lines.writing(one.getKey(), encoded(one.getValue()), Condition.NONE))
            .toList());
  }

  /**
   * Lets a key's values expire after this time from now, without sending them. The node writes each
   * again, so a renewal survives a concurrent removal, and is a rival of a concurrent write.
   *
   * @return whether the key had a value; false for a user who may not read the map
   * @throws UnconfirmedException if the node fails during the write
   * @since 2.0.0
   */
  public boolean renew(String key, Duration time) {
    return Outcome.of(renewAsync(key, time));
  }

  /**
   * As {@link #renew}, without waiting.
   *
   * @since 2.0.0
   */
  public CompletableFuture<Boolean> renewAsync(String key, Duration time) {
    return lines.renew(key, time);
  }

  /**
   * Writes a value in place of those that were read with this version. Values that were written
   * since stay as rivals, also at the same node.
   */
  public Written put(String key, V value, String version) {
    return Outcome.of(putAsync(key, value, version));
  }

  /** As {@link #put(String, V, String)}, without waiting. */
  public CompletableFuture<Written> putAsync(String key, V value, String version) {
    return lines.write(key, encoded(value), new Condition.Replacing(version));
  }

  /**
   * Writes a value if the node has none under the key. Otherwise throws a {@link RefusedException}
   * of status 412. Another node may take a rival meanwhile; {@link #claim} rules that out.
   */
  public Written create(String key, V value) {
    return Outcome.of(createAsync(key, value));
  }

  /** As {@link #create(String, V)}, without waiting. */
  public CompletableFuture<Written> createAsync(String key, V value) {
    return lines.write(key, encoded(value), Condition.ABSENT);
  }

  /**
   * Takes a key that nobody has. Of concurrent claims at any nodes, at most one succeeds. It needs
   * a majority of the nodes, or all if that is the map's level, and goes to a node that reaches
   * them. The key stays taken until the value expires or is removed.
   *
   * <p>A claim that throws has not won. After an {@link UnconfirmedException}, its value may show
   * until this client has withdrawn it in the background. A value that expires before it is
   * confirmed does not win, and is written again.
   *
   * @return the write; empty if another caller has won the key
   * @throws UnavailableException if no node reaches enough others in time
   */
  public Optional<Written> claim(String key, V value) {
    return Outcome.of(claimAsync(key, value));
  }

  /** As {@link #claim(String, V)}, without waiting. */
  public CompletableFuture<Optional<Written>> claimAsync(String key, V value) {
    return Claim.make(lines, key, encoded(value));
  }

  /**
   * Reads a key, and writes what the function makes of its value. If another write reaches the node
   * in between, the function is called again. An update at another node leaves a rival, which the
   * {@linkplain #merging merge function} combines at the next read.
   *
   * <p>The new value keeps the expiry of the old one, or the latest expiry of several. If this map
   * has an {@linkplain #expiringAfter expiry of its own}, the value gets that instead.
   *
   * @param change gets an empty value for an absent key, and returns one to remove the key
   * @return what the function has returned last
   * @throws IllegalStateException if the key has several values, and the map has no merge function
   * @throws UnavailableException if other writes keep coming in between until the timeout
   * @throws UnconfirmedException if the node fails during the write, which has a condition
   */
  public Optional<V> update(String key, UnaryOperator<Optional<V>> change) {
    return Outcome.of(updateAsync(key, change));
  }

  /** As {@link #update}, without waiting. */
  public CompletableFuture<Optional<V>> updateAsync(String key, UnaryOperator<Optional<V>> change) {
    Arguments.element("key", key);
    return lines.finishing(
        open -> {
          ParleyMap<V> map = new ParleyMap<>(open, codec, merge);
          return new Update<Optional<Versioned<V>>, Optional<V>>(
                  open,
                  key,
                  timed -> new ParleyMap<>(timed, codec, merge).getAsync(key),
                  read -> map.change(key, read, change))
              .make();
        });
  }

  private Update.Change<Optional<V>> change(
      String key, Optional<Versioned<V>> read, UnaryOperator<Optional<V>> change) {
    if (merge == null && read.filter(Versioned::hasConflict).isPresent()) {
      throw new IllegalStateException(
          "Key \"%s\" of map \"%s\" has several values, and an update would drop all but one. Give the map a merge function with merging()"
              .formatted(key, name()));
    }
    Optional<V> next = change.apply(read.map(Versioned::value));
    Condition condition =
        read.<Condition>map(one -> new Condition.Unchanged(one.version())).orElse(Condition.ABSENT);
    return new Update.Change<>(
        next.isPresent()
            ? keepingExpiry(read).writing(key, encoded(next.get()), condition)
            : lines.removing(key, condition),
        next);
  }

  /** Lets a key last as long as it would have, unless this map sets an expiry itself. */
  private ElementLines keepingExpiry(Optional<Versioned<V>> read) {
    Instant last =
        read.stream()
            .flatMap(versioned -> versioned.values().stream())
            .map(value -> value.expires().orElse(Instant.MAX))
            .max(Comparator.naturalOrder())
            .orElse(Instant.MAX);
    return lines.expires().equals(Expiry.NEVER) && !last.equals(Instant.MAX)
        ? lines.expiring(new Expiry.At(last))
        : lines;
  }

  /**
   * Removes the values that the node has under a key. Returns whether there were any, or false for
   * a user who may not read the map.
   */
  public boolean remove(String key) {
    return Outcome.of(removeAsync(key));
  }

  /** As {@link #remove(String)}, without waiting. */
  public CompletableFuture<Boolean> removeAsync(String key) {
    return lines.remove(key, Condition.NONE);
  }

  /** As {@link #remove(String)}, but values that were written after this version was read stay. */
  public boolean remove(String key, String version) {
    return Outcome.of(removeAsync(key, version));
  }

  /** As {@link #remove(String, String)}, without waiting. */
  public CompletableFuture<Boolean> removeAsync(String key, String version) {
    return lines.remove(key, new Condition.Replacing(version));
  }

  /** Removes the values that the node lists. Concurrent writes stay, and it is not atomic. */
  public void clear() {
    Outcome.of(clearAsync());
  }

  /** As {@link #clear()}, without waiting. */
  public CompletableFuture<Void> clearAsync() {
    return lines.clear();
  }

  /**
   * The entries in memory, which follow the cluster. It returns at once, so the result is empty and
   * stale at first.
   */
  public LiveMap<Versioned<V>> live() {
    return new LiveMap<>(lines.nodes(), selector(), this::versioned);
  }

  /**
   * As {@link Counter#watch}, for each key that exists or is written. The second argument is empty
   * once a reported key is gone.
   */
  public Watch watch(BiConsumer<String, Optional<Versioned<V>>> listener) {
    return new Watch(
        lines.nodes(),
        selector(),
        (key, event) -> listener.accept(key, event.map(this::versioned)));
  }

  private Selector selector() {
    return Selector.collection(Selector.Kind.MAP, name());
  }

  Optional<Value> encoded(V value) {
    return Optional.of(Register.encoded(value, codec));
  }
}
