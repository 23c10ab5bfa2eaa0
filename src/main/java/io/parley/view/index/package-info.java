/** The rows of views in a sorted map, and the totals and searches over them. */
@NullMarked
package io.parley.view.index;

import org.jspecify.annotations.NullMarked;
