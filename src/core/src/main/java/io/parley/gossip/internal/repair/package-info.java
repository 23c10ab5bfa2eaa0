/**
 * Asks peers for copies of damaged rows ({@link io.parley.gossip.internal.repair.RepairRequests}),
 * and responds to their requests ({@link io.parley.gossip.internal.repair.RepairResponder}).
 */
@NullMarked
package io.parley.gossip.internal.repair;

import org.jspecify.annotations.NullMarked;
