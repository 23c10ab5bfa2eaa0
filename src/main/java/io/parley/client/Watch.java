package io.parley.client;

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
  private final Consumer<JsonObject> listener;
  private String last = "";
  private long stream;
  private volatile boolean closed;

  /**
   * @param kind the parameter that names the value, and the member that its events have
   * @param identity the member that differs after each change
   */
  Watch(Watches all, String kind, String name, String identity, Consumer<JsonObject> listener) {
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
  void accept(long number, JsonObject event) {
    if (closed || !event.has(kind) || !event.text(kind).equals(name) || number < stream) {
      return;
    }
    stream = number;
    if (!event.text(identity).equals(last)) {
      last = event.text(identity);
      listener.accept(event);
    }
  }

  @Override
  public void close() {
    closed = true;
    all.remove(this);
  }
}
