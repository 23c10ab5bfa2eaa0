/** The HTTP requests that a node makes. */
@NullMarked
package io.parley.outbound;

import org.jspecify.annotations.NullMarked;
