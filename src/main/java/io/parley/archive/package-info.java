/** Moves old entries to an object store that all nodes share, and reads them back. */
@NullMarked
package io.parley.archive;

import org.jspecify.annotations.NullMarked;
