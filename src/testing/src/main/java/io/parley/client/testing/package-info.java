/**
 * A cluster in memory for applications' unit tests: {@link
 * io.parley.client.testing.InMemoryCluster}. It ships as {@code parley-testing.jar}, and is in
 * neither the WAR nor the client's jar.
 *
 * <p>The real client sends its requests to an HTTP client without sockets. {@code Routes} passes
 * them to the server's own services, which run on {@code io.parley.local}. One lock for each
 * cluster, in {@code MemoryNodes}, guards everything behind it.
 */
@NullMarked
package io.parley.client.testing;

import org.jspecify.annotations.NullMarked;
