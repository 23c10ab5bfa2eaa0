package io.parley.client.cdi;

import java.util.Optional;

/**
 * The current value of a register or a counter, for the beans that observe it:
 *
 * <pre>{@code
 * void offered(@ObservesAsync @Key("shop.offer") Changed<String> offer)
 * }</pre>
 *
 * <p>Observers get the value at application start, and then its changes. They may miss changes, but
 * never the latest. A {@code Changed<BigInteger>} observes a counter. Any other type observes a
 * register.
 *
 * @param name its name
 * @param value empty: the register is not set
 * @since 1.0.0
 */
public record Changed<T>(String name, Optional<T> value) {}
