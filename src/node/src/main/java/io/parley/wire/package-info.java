/** Encodes and validates the messages between nodes, independently of the transport. */
@NullMarked
package io.parley.wire;

import org.jspecify.annotations.NullMarked;
