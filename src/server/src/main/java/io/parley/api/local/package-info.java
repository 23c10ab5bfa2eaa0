/**
 * Serves the routes that the Java client calls, without a container or a socket. The in-memory
 * cluster and the embedded node use it. Begin with {@link io.parley.api.local.Routes}.
 */
@NullMarked
package io.parley.api.local;

import org.jspecify.annotations.NullMarked;
