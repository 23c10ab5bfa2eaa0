/**
 * Handles peers' digests ({@link io.parley.gossip.internal.receive.DigestHandler}), and their pages
 * and pushes ({@link io.parley.gossip.internal.receive.DeltaHandler}). The other classes check what
 * arrives for forks, false histories and values that were deleted.
 */
@NullMarked
package io.parley.gossip.internal.receive;

import org.jspecify.annotations.NullMarked;
