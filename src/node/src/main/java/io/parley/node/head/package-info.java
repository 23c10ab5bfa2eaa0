/** Signs this node's logs and collects cosignatures. */
@NullMarked
package io.parley.node.head;

import org.jspecify.annotations.NullMarked;
