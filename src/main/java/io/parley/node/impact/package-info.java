/** Finds out what an erasure takes from views and statements, and what it leaves there. */
@NullMarked
package io.parley.node.impact;

import org.jspecify.annotations.NullMarked;
