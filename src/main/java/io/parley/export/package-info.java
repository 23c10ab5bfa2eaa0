/** Writes a replica to one file, and verifies and merges such a file. */
@NullMarked
package io.parley.export;

import org.jspecify.annotations.NullMarked;
