/**
 * Compares the logs on the two sides of a fork ({@link
 * io.parley.replica.internal.fork.LogComparison}), and finds where they part ({@link
 * io.parley.replica.internal.fork.ForkPoint}).
 */
@NullMarked
package io.parley.replica.internal.fork;

import org.jspecify.annotations.NullMarked;
