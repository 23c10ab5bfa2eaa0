/**
 * Gets over lost and late messages. {@link io.parley.gossip.internal.recovery.RoundTrips} measures
 * delays, {@link io.parley.gossip.internal.recovery.Retry} decides when to send again, and {@link
 * io.parley.gossip.internal.recovery.LossRecovery} when to ask for missing cells. Pushes and pages
 * that cannot be applied yet wait here.
 */
@NullMarked
package io.parley.gossip.internal.recovery;

import org.jspecify.annotations.NullMarked;
