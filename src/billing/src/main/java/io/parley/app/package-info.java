/**
 * The applications on top of the log, and their one wiring, {@link io.parley.app.Applications}.
 * Each has its rules in its own package, what runs them at a node in {@code service}, and its
 * routes in {@code http}.
 */
@NullMarked
package io.parley.app;

import org.jspecify.annotations.NullMarked;
