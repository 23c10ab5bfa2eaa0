/**
 * Configures Parley in a Spring Boot application, from the {@link
 * io.parley.spring.ParleyProperties}.
 */
@NullMarked
package io.parley.spring;

import org.jspecify.annotations.NullMarked;
