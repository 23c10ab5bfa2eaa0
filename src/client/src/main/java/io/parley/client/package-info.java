/**
 * The Java client. It appends to the log and consumes it, keeps counters, registers, sets and maps,
 * and queries views, at whichever node responds. Begin with {@link io.parley.client.Parley#at}.
 *
 * <p>It needs only the JDK, except that {@link io.parley.client.Codec#json(Class)} needs a JSON-B
 * provider, which every Jakarta EE server has. Results such as totals and statements can be written
 * by JSON-B, so a JAX-RS resource may return them.
 *
 * @serial exclude
 */
@NullMarked
package io.parley.client;

import org.jspecify.annotations.NullMarked;
