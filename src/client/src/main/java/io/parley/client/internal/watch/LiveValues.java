package io.parley.client.internal.watch;

import io.parley.client.LiveMap;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.watch.Expiries.Expiry;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The values of a {@link LiveMap}. One thread at a time stages changes and publishes them together.
 * Any thread may read, without a lock.
 *
 * <p>The values are kept twice. An immutable tree gives order and snapshots, and publishing
 * replaces it in one step. A hash table makes {@link #get} quick, but changes name by name, so
 * readers use the new tree while the table is being updated. A reader that is already in the table
 * may find the old or the new value. If it finds the new one, the tree was replaced before, so its
 * next read finds new values too.
 *
 * <p>A reader that finds a value {@linkplain Expiries expired} publishes its removal first. That is
 * the only time that it takes the lock, and it needs no timer, so it also works in a closed map.
 */
public final class LiveValues<V> implements Subscription.Listener {
  private final Function<JsonObject, @Nullable V> decode;
  private final InstantSource clock;
  private final BooleanSupplier connected;
  private final Map<String, V> table = new ConcurrentHashMap<>();
  private volatile NameTree<V> tree = new NameTree<>();
  private volatile boolean updatingTable;
  private volatile boolean readable = true;

  /** The new values by name; empty for a removal. */
  private Map<String, Optional<V>> staged = new HashMap<>();

  private Map<String, Expiry<V>> stagedExpiries = new HashMap<>();
  private final Expiries<V> expiries = new Expiries<>();
  private final Set<String> unreadable = new HashSet<>();

  /**
   * @param connected whether a node is reporting the changes
   */
  public LiveValues(
      Function<JsonObject, @Nullable V> decode, InstantSource clock, BooleanSupplier connected) {
    this.decode = decode;
    this.clock = clock;
    this.connected = connected;
  }

  @Override
  public void changed(String name, Optional<JsonObject> event) {
    try {
      Optional<V> value = event.map(decode);
      Expiry<V> expiry =
          value.isEmpty()
              ? null
              : Expiries.first(name, event.orElseThrow(), clock.millis(), decode);
      stagedExpiries.compute(name, (_, _) -> expiry);
      if (value.isEmpty() && !table.containsKey(name)) {
        // Names that come and go between two consistent points must not pile up.
        staged.remove(name);
      } else {
        staged.put(name, value);
      }
      unreadable.remove(name);
    } catch (Throwable e) {
      unreadable.add(name);
      readable = false;
      throw e;
    }
  }

  /** A value may have expired here by a wrong clock, while its node still has it. */
  @Override
  public boolean wantsAgain(JsonObject event) {
    return Expiries.mayExpire(event);
  }

  @Override
  public synchronized void consistent() {
    if (!staged.isEmpty()) {
      staged.keySet().forEach(name -> expiries.set(name, stagedExpiries.get(name)));
      publish(staged);
      // A cleared map would keep the capacity of the first load, and walk all of it each time.
      staged = new HashMap<>();
      stagedExpiries = new HashMap<>();
    }
    readable = unreadable.isEmpty();
  }

  private void publish(Map<String, Optional<V>> changes) {
    NameTree<V> next = tree;
    for (Map.Entry<String, Optional<V>> change : changes.entrySet()) {
      Optional<V> value = change.getValue();
      next =
          value.isPresent()
              ? next.with(change.getKey(), value.get())
              : next.without(change.getKey());
    }
    // In this order, nobody who has seen the new tree reads the old table afterwards.
    updatingTable = true;
    tree = next;
    changes.forEach((name, value) -> table.compute(name, (same, old) -> value.orElse(null)));
    updatingTable = false;
    expiries.announce();
  }

  private void dropExpired() {
    if (!expiries.isEmpty() && expiries.isDue(clock.millis(), connected)) {
      synchronized (this) {
        publish(expiries.takeDue(clock.millis(), connected.getAsBoolean()));
      }
    }
  }

  public @Nullable V get(String name) {
    dropExpired();
    return updatingTable ? tree.get(name) : table.get(name);
  }

  public NameTree<V> snapshot() {
    dropExpired();
    return tree;
  }

  /** False while the latest value of a name could not be decoded. */
  public boolean isReadable() {
    return readable;
  }
}
