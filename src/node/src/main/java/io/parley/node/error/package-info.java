/**
 * What can go wrong in a use case. Each kind of error is a type, which {@code api} maps to a
 * status.
 *
 * <p>Uses no other package of a node.
 */
@NullMarked
package io.parley.node.error;

import org.jspecify.annotations.NullMarked;
