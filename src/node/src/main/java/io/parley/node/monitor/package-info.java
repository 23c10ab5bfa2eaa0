/**
 * What people see of a node and of the others: why one is not ready, what happened, and figures of
 * the last hour.
 *
 * <p>Reads from {@code writer}, and changes nothing.
 */
@NullMarked
package io.parley.node.monitor;

import org.jspecify.annotations.NullMarked;
