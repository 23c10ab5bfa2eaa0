/** Counts the archive's erased entries, which the replicated totals include. */
@NullMarked
package io.parley.archive.erased;

import org.jspecify.annotations.NullMarked;
