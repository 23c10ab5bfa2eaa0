package io.parley.client.cdi;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a {@link Consumes} or {@link Processes} method also get the entries that have an {@link
 * io.parley.client.Entry#absence}. By default it skips erased entries, and stops at the others.
 *
 * @since 1.0.0
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface IncludeAbsent {}
