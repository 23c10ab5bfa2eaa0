/** Runs retention and erasure on a node. */
@NullMarked
package io.parley.node.retention;

import org.jspecify.annotations.NullMarked;
