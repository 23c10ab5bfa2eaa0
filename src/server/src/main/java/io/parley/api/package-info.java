/**
 * The REST API: JAX-RS resources, their JSON, and health checks. Shared code is in the sub-packages
 * {@code stream}, {@code guard}, {@code session}, {@code http}, {@code problem} and {@code text}.
 * Each may use the ones after it in this list.
 *
 * <p>May use {@code node} and the layers below it, Jakarta REST, JSON-P, CDI and MicroProfile
 * Health. JSON is read and written field by field, because object binding differs between servers.
 */
@NullMarked
package io.parley.api;

import org.jspecify.annotations.NullMarked;
