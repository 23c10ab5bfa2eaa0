/**
 * The signed heads that a node holds: who signed them, and whether they match its logs.
 *
 * <p>May use {@code replica}, {@code tlog}, {@code crdt}, {@code merkle} and {@code java.*}. No
 * threads, clocks or unseeded randomness.
 */
@NullMarked
package io.parley.head;

import org.jspecify.annotations.NullMarked;
