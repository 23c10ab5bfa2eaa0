/** Connects both ends of a link to the node's writer and services. */
@NullMarked
package io.parley.node.transfer;

import org.jspecify.annotations.NullMarked;
