/** A sink's definition, and what its target must do. */
@NullMarked
package io.parley.sink;

import org.jspecify.annotations.NullMarked;
