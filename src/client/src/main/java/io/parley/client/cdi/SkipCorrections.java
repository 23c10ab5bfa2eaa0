package io.parley.client.cdi;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a {@link Consumes} or {@link Processes} method leave out corrections, so that it keeps the
 * original values. By default it stops at one, unless it takes {@link
 * io.parley.client.EventChange}.
 *
 * @since 2.0.0
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SkipCorrections {}
