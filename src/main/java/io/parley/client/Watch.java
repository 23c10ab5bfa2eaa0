package io.parley.client;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Watches a name or a prefix until closed. Closing returns at once. A running callback finishes,
 * and no new one starts.
 */
public final class Watch implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Watches.class.getName());

  private final Watches all;
  private final Selector selector;
  private final BiConsumer<String, Optional<JsonObject>> listener;

  /** The identity of each value that the listener holds, by name. */
  private final Map<String, String> held = new HashMap<>();

  /** The held names that the stream has not shown since its start or its last reset. */
  private final Set<String> unconfirmed = new HashSet<>();

  private long stream;

  /** The number of the stream that has shown all values; 0 if there is none. */
  private volatile long synced;

  private volatile boolean closed;

  /**
   * @param firstStream the number of the first stream whose query includes this watch
   * @param listener gets a name and its event, or nothing if it is not set
   */
  Watch(
      Watches all,
      Selector selector,
      long firstStream,
      BiConsumer<String, Optional<JsonObject>> listener) {
    this.all = all;
    this.selector = selector;
    this.stream = firstStream;
    this.listener = listener;
    if (!selector.isPrefix()) {
      // No value has this identity, so the first state is reported even if it is "not set".
      held.put(selector.text(), "");
      unconfirmed.add(selector.text());
    }
  }

  /** Whether the listener has had all values, from a stream that is still open. */
  boolean isSynced() {
    return !closed && all.isOpen(synced);
  }

  Selector selector() {
    return selector;
  }

  /**
   * Takes a marker or an event of a selected name, and reports what has changed. Not thread-safe.
   *
   * @param number the stream's number; an abandoned stream may deliver late
   */
  void accept(long number, String type, JsonObject event) {
    if (number < stream) {
      return;
    }
    if (number > stream || type.equals("reset")) {
      stream = number;
      synced = 0;
      unconfirmed.addAll(held.keySet());
    }
    if (event.has(selector.kind().member)) {
      String name = event.text(selector.kind().member);
      unconfirmed.remove(name);
      if (event.has("deleted")) {
        unset(name);
      } else {
        set(name, event);
      }
    } else if (type.equals("synced")) {
      // All current values have come, so the node has none of these.
      unconfirmed.forEach(this::unset);
      unconfirmed.clear();
      synced = number;
    }
  }

  private void set(String name, JsonObject event) {
    String identity = event.text(selector.kind().identity);
    if (!identity.equals(held.put(name, identity))) {
      report(name, Optional.of(event));
    }
  }

  private void unset(String name) {
    if (held.remove(name) != null) {
      report(name, Optional.empty());
    }
  }

  /** A failing listener must not end the stream for the others. */
  private void report(String name, Optional<JsonObject> event) {
    try {
      if (!closed && !all.isClosed()) {
        listener.accept(name, event);
      }
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.WARNING, "A watch's listener failed for " + name, e);
    }
  }

  @Override
  public void close() {
    closed = true;
    all.remove(this);
  }
}
