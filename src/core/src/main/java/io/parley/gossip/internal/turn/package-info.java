/**
 * Holds what lasts for one transaction of the writer ({@link io.parley.gossip.internal.turn.Turn}),
 * such as the messages that wait for its commit.
 */
@NullMarked
package io.parley.gossip.internal.turn;

import org.jspecify.annotations.NullMarked;
