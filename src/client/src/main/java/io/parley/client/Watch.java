package io.parley.client;

import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.watch.Selector;
import io.parley.client.internal.watch.Subscription;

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
