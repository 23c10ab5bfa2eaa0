/**
 * Derives the time that this node uses from its own clock and those of its peers ({@link
 * io.parley.gossip.internal.clock.Clocks}), and the greatest timestamp that it accepts ({@link
 * io.parley.gossip.internal.clock.TimestampLimit}).
 */
@NullMarked
package io.parley.gossip.internal.clock;

import org.jspecify.annotations.NullMarked;
