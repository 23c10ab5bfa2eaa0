/** Runs exports and imports on a node. */
@NullMarked
package io.parley.node.export;

import org.jspecify.annotations.NullMarked;
