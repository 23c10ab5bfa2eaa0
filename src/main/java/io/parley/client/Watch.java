package io.parley.client;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * Watches one value until closed. Closing returns at once. A running callback finishes, and no new
 * one starts.
 */
public final class Watch implements AutoCloseable {
  private final Watches all;
  private final String kind;
  private final String name;
  private final String identity;
  private final Consumer<Optional<JsonObject>> listener;
  private String last = "";
  private long stream;

  /** Whether the listener holds a value. */
  private boolean present;

  /** Whether the stream has shown the value since its start or its last reset. */
  private boolean shown;

  private volatile boolean closed;

  /**
   * @param kind the parameter that names the value, and the member that its events have
   * @param identity the member that differs after each change
   * @param listener gets each event, or nothing if the value is gone
   */
  Watch(
      Watches all,
      String kind,
      String name,
      String identity,
      Consumer<Optional<JsonObject>> listener) {
    this.all = all;
    this.kind = kind;
    this.name = name;
    this.identity = identity;
    this.listener = listener;
  }

  String query() {
    return kind + "=" + Nodes.segment(name);
  }

  /**
   * Calls the listener, unless the event is a duplicate or is for another value. Not thread-safe.
   *
   * @param number the stream's number; an abandoned stream may deliver late
   */
  void accept(long number, String type, JsonObject event) {
    if (closed || number < stream) {
      return;
    }
    if (number > stream || type.equals("reset")) {
      stream = number;
      shown = false;
    }
    if (event.has(kind) && event.text(kind).equals(name)) {
      shown = true;
      if (!event.text(identity).equals(last)) {
        last = event.text(identity);
        present = !event.has("deleted");
        listener.accept(present ? Optional.of(event) : Optional.empty());
      }
    } else if (type.equals("synced") && present && !shown) {
      // All current values have come, so this one's writes are lost or have not reached the node.
      last = "";
      present = false;
      listener.accept(Optional.empty());
    }
  }

  @Override
  public void close() {
    closed = true;
    all.remove(this);
  }
}
