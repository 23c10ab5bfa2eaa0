package io.parley.client;

import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.watch.LiveValues;
import io.parley.client.internal.watch.Selector;
import io.parley.client.internal.watch.Subscription;
import io.parley.client.internal.watch.Watches;
import java.time.Duration;
import java.time.InstantSource;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The counters, maxima or registers of a prefix in the caller's memory, by their whole names and in
 * that order; or the elements of one set or map, by member or key. It is read-only, and follows the
 * cluster until it is closed. A read makes no request, so it may not yet show a write that has just
 * returned. Thread-safe.
 *
 * <p>A value that expires also leaves a map that has no connection, by the clock of this process. A
 * read takes a lock only to remove such a value.
 *
 * <p>It shows an {@linkplain AtomicBatch atomic batch} whole. An iteration or a {@link #snapshot}
 * has all of the batch or none of it. Once {@link #get} has returned one of the batch's values, it
 * returns no older value for the others, unless the map moves to a node that lacks the batch.
 *
 * @param <V> the values, which all readers share
 * @since 1.2.0
 */
public sealed class LiveMap<V> extends AbstractMap<String, V> implements AutoCloseable
    permits RegisterMap {
  private final LiveValues<V> values;
  private final Watches stream;
  private final Subscription watch;

  LiveMap(Nodes nodes, Selector selector, Function<JsonObject, @Nullable V> decode) {
    values = new LiveValues<>(decode, InstantSource.system(), this::isConnected);
    stream = nodes.liveMaps();
    watch = stream.add(selector, values);
  }

  private boolean isConnected() {
    return watch.isSynced();
  }

  /**
   * Whether it may lack changes that its node has, which is the node that takes the client's calls.
   * That is so until it has loaded, while it has no connection to that node, while its codec or
   * merge function has failed for a value, and once it is closed. It keeps its last values
   * meanwhile, until they expire. A silent connection counts as lost after 40 s.
   *
   * <p>The node itself may lack changes of other nodes; see {@link #isCutOff}.
   */
  public boolean isStale() {
    return !isConnected() || !values.isReadable() || !stream.followsCalls();
  }

  /**
   * Whether its node has reported that it is cut off: the node and the peers that it reaches are no
   * majority of the cluster. The map still shows that node's writes, and does not become stale.
   * Without a connection, this is the last report.
   */
  public boolean isCutOff() {
    return stream.isCutOff();
  }

  /** Waits until it is not stale, and returns false after the timeout. */
  public boolean awaitCurrent(Duration timeout) throws InterruptedException {
    long start = System.nanoTime();
    while (isStale()) {
      if (System.nanoTime() - start >= TimeUnit.NANOSECONDS.convert(timeout)) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(10);
    }
    return true;
  }

  /**
   * The present values as a map that never changes, for reading several names of one state. It
   * takes constant time, because nothing is copied.
   */
  public Map<String, V> snapshot() {
    return Collections.unmodifiableMap(values.snapshot());
  }

  @Override
  public @Nullable V get(@Nullable Object name) {
    return name instanceof String text ? values.get(text) : null;
  }

  @Override
  public @Nullable V getOrDefault(@Nullable Object name, @Nullable V otherwise) {
    V value = get(name);
    return value == null ? otherwise : value;
  }

  @Override
  public boolean containsKey(@Nullable Object name) {
    return get(name) != null;
  }

  @Override
  public int size() {
    return values.snapshot().size();
  }

  @Override
  public Set<Map.Entry<String, V>> entrySet() {
    return Collections.unmodifiableSet(new LiveSet<>(() -> values.snapshot().entrySet()));
  }

  @Override
  public Set<String> keySet() {
    return Collections.unmodifiableSet(new LiveSet<>(() -> values.snapshot().keySet()));
  }

  @Override
  public Collection<V> values() {
    return Collections.unmodifiableCollection(
        new AbstractCollection<V>() {
          @Override
          public Iterator<V> iterator() {
            return values.snapshot().values().iterator();
          }

          @Override
          public Spliterator<V> spliterator() {
            return Spliterators.spliterator(values.snapshot().values(), Spliterator.ORDERED);
          }

          @Override
          public int size() {
            return values.snapshot().size();
          }
        });
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other == this || values.snapshot().equals(other);
  }

  @Override
  public int hashCode() {
    return values.snapshot().hashCode();
  }

  @Override
  public void close() {
    watch.close();
  }

  /** Each traversal uses one snapshot. A stream would fail if its size came from another. */
  private static final class LiveSet<E> extends AbstractSet<E> {
    private final Supplier<Set<E>> snapshot;

    LiveSet(Supplier<Set<E>> snapshot) {
      this.snapshot = snapshot;
    }

    @Override
    public Iterator<E> iterator() {
      return snapshot.get().iterator();
    }

    @Override
    public Spliterator<E> spliterator() {
      return Spliterators.spliterator(snapshot.get(), Spliterator.ORDERED | Spliterator.DISTINCT);
    }

    @Override
    public boolean contains(@Nullable Object element) {
      return snapshot.get().contains(element);
    }

    @Override
    public int size() {
      return snapshot.get().size();
    }
  }
}
