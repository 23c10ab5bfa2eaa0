/** A sink's definition, and what its target must do. */
@NullMarked
package io.parley.app.sink;

import org.jspecify.annotations.NullMarked;
