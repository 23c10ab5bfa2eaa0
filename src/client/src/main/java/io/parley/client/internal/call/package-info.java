/**
 * Takes each call of the public types to a node that responds, and retries it where that is safe.
 * Begin with {@link io.parley.client.internal.call.Nodes}.
 */
@NullMarked
package io.parley.client.internal.call;

import org.jspecify.annotations.NullMarked;
