/**
 * Replicas in one process: to try the core, to build on it, and to test what was built. Not in the
 * WAR.
 *
 * <p>May use {@code gossip}, {@code replica}, {@code crdt}, {@code merkle} and {@code java.*}.
 * Nothing here is thread-safe, and time passes only when {@link io.parley.local.LocalNetwork} says
 * so.
 */
@NullMarked
package io.parley.local;

import org.jspecify.annotations.NullMarked;
