/**
 * Injects the shared data into the beans of a Jakarta EE application:
 *
 * <pre>{@code
 * @Inject @Named("orders") private Counter orders;
 * @Inject @Named("offer") private Register<String> offer;
 * @Inject private EventLog log;
 * }</pre>
 *
 * <p>Node addresses and credentials come from MicroProfile Config: see {@link
 * io.parley.client.cdi.ParleyExtension}.
 */
@NullMarked
package io.parley.client.cdi;

import org.jspecify.annotations.NullMarked;
