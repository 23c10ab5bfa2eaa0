/** What sessions and caches store. */
@NullMarked
package io.parley.spring.internal.bytes;

import org.jspecify.annotations.NullMarked;
