/**
 * Injects the shared data into the beans of a Jakarta EE application:
 *
 * <pre>{@code
 * @Inject @Named("orders") private Counter orders;
 * @Inject @Named("offer") private Register<String> offer;
 * @Inject private EventLog log;
 * }</pre>
 *
 * <p>A bean can inject a {@link io.parley.client.Parley}, an {@link io.parley.client.EventLog} and
 * a running {@link io.parley.client.Outbox}. With {@code @Named}, it can inject a counter, a
 * maximum, a register or a stream. It can observe {@link io.parley.client.cdi.ParleyReady} and
 * {@link io.parley.client.cdi.Changed} values, and have {@link io.parley.client.cdi.Consumes} and
 * {@link io.parley.client.cdi.Processes} methods.
 *
 * <p>The application has one client. Either one of the application's producers makes it, or it is
 * built from the settings {@code parley.client.*} of MicroProfile Config, which the manual lists.
 */
@NullMarked
package io.parley.client.cdi;

import org.jspecify.annotations.NullMarked;
