package io.parley.client.internal.watch;

import io.parley.client.Watch;
import io.parley.client.internal.json.JsonObject;
import io.parley.text.internal.ClaimNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What one {@link Watch} or live map has selected, and what its listener has been told. */
public final class Subscription {

  /** Gets a watch's changes, one call at a time. */
  public interface Listener {
    /** Takes a name and its event, or nothing if it is not set. */
    void changed(String name, Optional<JsonObject> event);

    /** Whether it needs an event although it has had the same value. */
    default boolean wantsAgain(JsonObject event) {
      return false;
    }

    /** Says that the changes so far may be shown together. */
    default void consistent() {}
  }

  /** What a stream tells its watches. */
  enum Signal {
    /** An item of a page, which is to be shown at the next {@link #SYNCED}. */
    ITEM,
    /** All values have come, or all changes up to a consistent point. */
    SYNCED,
    /** All values will come again. */
    RESET
  }

  /** No value has this identity, so whatever a stream shows next is reported. */
  private static final String UNKNOWN = "";

  private final Watches all;
  private final Selector selector;
  private final Listener listener;

  /**
   * The value, stamp or version that the listener got last, by name. An equal one is not reported
   * again.
   */
  private final Map<String, String> reported = new HashMap<>();

  /**
   * The names in {@link #reported} that the stream has not shown since its start or its last reset.
   * A stream begins with all current values, so those that are left at {@link Signal#SYNCED} have
   * been deleted meanwhile.
   */
  private Set<String> unconfirmed = new HashSet<>();

  /** The number of the latest stream of server-sent events. Signals of earlier ones are ignored. */
  private long streamNumber;

  /** The number of the stream that has shown all values; 0 if there is none. */
  private volatile long syncedStream;

  private volatile boolean closed;

  /**
   * @param firstStream the number of the first stream whose query includes this watch
   */
  Subscription(Watches all, Selector selector, long firstStream, Listener listener) {
    this.all = all;
    this.selector = selector;
    this.streamNumber = firstStream;
    this.listener = listener;
    if (!selector.isPrefix()) {
      // The first state is reported even if it is "not set".
      reported.put(selector.text(), UNKNOWN);
      unconfirmed.add(selector.text());
    }
  }

  /** Whether the listener has had all values, from a stream that is still open. */
  public boolean isSynced() {
    return !closed && all.isOpen(syncedStream);
  }

  Selector selector() {
    return selector;
  }

  /**
   * Takes a signal, and reports what has changed. Not thread-safe.
   *
   * @param number the stream's number; an abandoned stream may deliver late
   * @param event the event of a selected name, if the signal is an item
   */
  void accept(long number, Signal signal, JsonObject event) {
    if (number < streamNumber) {
      return;
    }
    if (number > streamNumber || signal == Signal.RESET) {
      streamNumber = number;
      syncedStream = 0;
      unconfirmed = new HashSet<>(reported.keySet());
    }
    if (signal == Signal.SYNCED) {
      // All current values have come, so the node has none of these.
      unconfirmed.forEach(this::unset);
      unconfirmed = new HashSet<>();
      listener.consistent();
      syncedStream = number;
    } else if (signal == Signal.ITEM) {
      String name = selector.kind().nameIn(event);
      if (selector.isCollection() && ClaimNames.includes(selector.shown(name))) {
        return;
      }
      unconfirmed.remove(name);
      if (event.has("deleted")) {
        unset(name);
      } else {
        set(name, event);
      }
    }
  }

  private void set(String name, JsonObject event) {
    String identity = event.text(selector.kind().identity);
    boolean isNew = !identity.equals(reported.put(name, identity));
    if ((isNew || listener.wantsAgain(event)) && !report(name, Optional.of(event))) {
      // The listener may lack the value, so the next stream brings it again.
      reported.put(name, UNKNOWN);
    }
  }

  private void unset(String name) {
    if (reported.remove(name) != null) {
      report(name, Optional.empty());
    }
  }

  /**
   * Calls the listener, and returns false if it fails. Any failure is only logged, because it must
   * not end the stream for the other watches. That includes an error, such as a missing class.
   */
  private boolean report(String name, Optional<JsonObject> event) {
    try {
      if (!closed && !all.isClosed()) {
        listener.changed(selector.shown(name), event);
      }
      return true;
    } catch (Throwable e) {
      Watches.LOG.log(
          System.Logger.Level.WARNING, "A watch's codec or listener failed for " + name, e);
      return false;
    }
  }

  public void close() {
    closed = true;
    all.remove(this);
  }
}
