/** Runs the archive on a node, and keeps its failures away from everything else. */
@NullMarked
package io.parley.node.archive;

import org.jspecify.annotations.NullMarked;
