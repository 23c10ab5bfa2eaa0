/**
 * What administrators do: peers, rounds, users, and the record of their calls.
 *
 * <p>Uses {@code checkpoint} and what that uses.
 */
@NullMarked
package io.parley.node.admin;

import org.jspecify.annotations.NullMarked;
