/** The rows of named cells, and what reads or restamps all of an origin's cells. */
@NullMarked
package io.parley.persistence.cell;

import org.jspecify.annotations.NullMarked;
