/** Suggests names for misspelt ones. The client does not use it, so it may need a library. */
@NullMarked
package io.parley.spelling;

import org.jspecify.annotations.NullMarked;
