/**
 * Retention and erasure: what may be dropped, who still needs it, and the background work that
 * drops it. {@link io.parley.retention.Cleaner} runs that work.
 *
 * <p>An entry goes in two stages. Its body is dropped when a replicated record expires, archives or
 * erases it. Its header goes when the log is <b>cut</b> past it, which needs all earlier entries of
 * that origin to have expired or been archived. A write is <b>stable</b> once every registered peer
 * has it.
 *
 * <p>Part of the core: no threads, clocks or unseeded randomness.
 */
@NullMarked
package io.parley.retention;

import org.jspecify.annotations.NullMarked;
