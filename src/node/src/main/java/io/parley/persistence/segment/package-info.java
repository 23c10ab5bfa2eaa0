/** Stores the pages of indexes. */
@NullMarked
package io.parley.persistence.segment;

import org.jspecify.annotations.NullMarked;
