/**
 * Retention and erasure: what may be dropped, who still needs it, and the background work that
 * drops it.
 *
 * <p>Part of the core: no threads, clocks or unseeded randomness.
 */
@NullMarked
package io.parley.retention;

import org.jspecify.annotations.NullMarked;
