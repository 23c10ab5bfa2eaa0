/** Finds an event and its corrections, and voids or replaces it. */
@NullMarked
package io.parley.node.correction;

import org.jspecify.annotations.NullMarked;
