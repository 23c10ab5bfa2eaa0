/**
 * The parts of {@code gossip} that programs must not use. The module exports none of these
 * packages, and any release may change them. This package itself has values that the node's other
 * packages read.
 *
 * <p>Each of the following packages may use {@code gossip}, and those that are listed before it.
 *
 * <ol>
 *   <li>{@code turn}: one transaction of the writer.
 *   <li>{@code head}: signed heads.
 *   <li>{@code recovery}: delays, retries, and messages that must wait.
 *   <li>{@code repair}: copies of damaged rows.
 *   <li>{@code peer}: the other nodes, the trust in them, and their faults.
 *   <li>{@code clock}: the time that this node uses.
 *   <li>{@code join}: the start of a node, and its incarnation.
 *   <li>{@code cluster}: the state that sending and receiving share.
 *   <li>{@code send}: outgoing messages.
 *   <li>{@code receive}: incoming digests and cells.
 * </ol>
 */
@NullMarked
package io.parley.gossip.internal;

import org.jspecify.annotations.NullMarked;
