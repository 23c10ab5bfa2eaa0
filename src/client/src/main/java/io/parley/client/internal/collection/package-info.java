/** The {@code java.util} views of sets and maps. */
@NullMarked
package io.parley.client.internal.collection;

import org.jspecify.annotations.NullMarked;
