/** The names and contents of the objects in an archive. */
@NullMarked
package io.parley.archive.format;

import org.jspecify.annotations.NullMarked;
