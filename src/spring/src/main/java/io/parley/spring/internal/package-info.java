/** The auto-configurations. */
@NullMarked
package io.parley.spring.internal;

import org.jspecify.annotations.NullMarked;
