package io.parley.client.internal.watch;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.watch.Subscription.Signal;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns the server-sent events of one stream into {@link Signal}s for its watches. A node sends
 * pages of changed items, and marks those after which the values are consistent. For one thread at
 * a time.
 */
final class WatchEvents {
  private static final JsonObject NO_ITEM = new JsonObject(Map.of());

  /**
   * Identifies a signal in the {@link Backlog}, where a later signal with an equal key replaces it,
   * so that a slow listener gets only the latest value of a name. The number of resets keeps that
   * from happening across a reset. A signal that must never be replaced gets a new {@code Object}
   * as its key.
   *
   * @param name empty for the mark of a consistent point
   */
  private record Key(WatchEvents stream, long resets, Optional<Selector> name) {}

  private final BiConsumer<Signal, JsonObject> tell;
  private final @Nullable Backlog backlog;
  private long resets;

  /**
   * @param backlog delivers the signals; null delivers each of them at once
   */
  WatchEvents(BiConsumer<Signal, JsonObject> tell, @Nullable Backlog backlog) {
    this.tell = tell;
    this.backlog = backlog;
  }

  /** Takes one event from the node. */
  void read(String type, JsonObject event) {
    if (type.equals("page")) {
      page(event);
    } else if (type.equals("reset")) {
      resets++;
      deliver(new Object(), Signal.RESET, NO_ITEM, 0);
    }
  }

  private void page(JsonObject page) {
    for (String text : page.items("items")) {
      JsonObject item = Json.members(text);
      Optional<Selector> name = Selector.of(item);
      if (name.isPresent()) {
        deliver(new Key(this, resets, name), Signal.ITEM, item, text.length());
      }
    }
    if (page.isTrue("consistent")) {
      deliver(new Key(this, resets, Optional.empty()), Signal.SYNCED, NO_ITEM, 0);
    }
  }

  private void deliver(Object key, Signal signal, JsonObject item, int length) {
    if (backlog == null) {
      tell.accept(signal, item);
    } else {
      backlog.add(key, length, () -> tell.accept(signal, item));
    }
  }
}
