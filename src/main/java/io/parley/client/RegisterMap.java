package io.parley.client;

import java.time.Duration;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The registers of a prefix in the caller's memory, by their whole names and in that order. It is
 * read-only, and follows the cluster until it is closed. A read makes no request, so it may not yet
 * show a write that has just returned. Thread-safe.
 *
 * @param <T> the values, which all readers share
 */
public final class RegisterMap<T> extends AbstractMap<String, T> implements AutoCloseable {
  private final Map<String, T> values = new ConcurrentSkipListMap<>();
  private final Set<String> unreadable = ConcurrentHashMap.newKeySet();
  private final Watch watch;

  RegisterMap(Nodes nodes, String prefix, Codec<T> codec) {
    watch =
        nodes
            .watches()
            .add(
                Selector.prefix(Selector.Kind.REGISTER, prefix),
                (name, event) -> {
                  try {
                    values.compute(
                        name,
                        (same, before) ->
                            event.map(json -> codec.decode(json.payload())).orElse(null));
                    unreadable.remove(name);
                  } catch (RuntimeException e) {
                    unreadable.add(name);
                    throw e;
                  }
                });
  }

  /**
   * Whether it may lack changes that its node has. That is so until it has loaded, while it has no
   * connection or its codec cannot read a value, and once it is closed. It keeps its last values
   * meanwhile. A silent connection counts as lost after 40 s.
   */
  public boolean isStale() {
    return !watch.isSynced() || !unreadable.isEmpty();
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

  @Override
  public @Nullable T get(@Nullable Object name) {
    return name instanceof String ? values.get(name) : null;
  }

  @Override
  public boolean containsKey(@Nullable Object name) {
    return get(name) != null;
  }

  @Override
  public Set<Map.Entry<String, T>> entrySet() {
    return Collections.unmodifiableMap(values).entrySet();
  }

  @Override
  public void close() {
    watch.close();
  }
}
