/**
 * The signed heads that a node holds: who signed them, and whether they match its logs. A
 * <b>head</b> is the size and root hash of one origin's log. The log's node signs it, other nodes
 * cosign it as <b>witnesses</b>, and a receipt proves an entry against it.
 *
 * <p>May use {@code replica}, {@code tlog}, {@code crdt}, {@code merkle} and {@code java.*}. No
 * threads, clocks or unseeded randomness.
 */
@NullMarked
package io.parley.head;

import org.jspecify.annotations.NullMarked;
