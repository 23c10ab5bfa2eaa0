/**
 * Runs a node without a container. These classes and the node's libraries have a class loader of
 * their own. Applications must not use them. Begin with {@link
 * io.parley.embedded.internal.EmbeddedNode}.
 */
@NullMarked
package io.parley.embedded.internal;

import org.jspecify.annotations.NullMarked;
