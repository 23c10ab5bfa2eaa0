/** Runs the sinks at a node, each as the member of a consumer group. */
@NullMarked
package io.parley.node.sink;

import org.jspecify.annotations.NullMarked;
