package io.parley.client;

/**
 * Watches a name or a prefix until closed. Closing returns at once. A running callback finishes,
 * and no new one starts.
 *
 * @since 1.0.0
 */
public final class Watch implements AutoCloseable {
  private final Subscription subscription;

  Watch(Nodes nodes, Selector selector, Subscription.Listener listener) {
    subscription = nodes.watches().add(selector, listener);
  }

  @Override
  public void close() {
    subscription.close();
  }
}
