package io.parley.hazelcast;

import io.parley.gossip.Message;
import org.jspecify.annotations.Nullable;

/**
 * A gossip message that waits to be sent.
 *
 * @param node the receiver; null for a push to all
 */
record QueuedMessage(@Nullable String node, Message message) {}
