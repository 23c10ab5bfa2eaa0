/** Spring's cache. */
@NullMarked
package io.parley.spring.internal.cache;

import org.jspecify.annotations.NullMarked;
