/**
 * Lets a client call a node in the same JVM, with no socket and no JSON for its writes and its
 * reads of items. The embedded node implements {@link io.parley.client.internal.direct.DirectNode}.
 */
@NullMarked
package io.parley.client.internal.direct;

import org.jspecify.annotations.NullMarked;
