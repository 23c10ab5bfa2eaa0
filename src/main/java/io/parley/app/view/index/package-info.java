/** The rows of views, how they follow the log, and the totals and searches over them. */
@NullMarked
package io.parley.app.view.index;

import org.jspecify.annotations.NullMarked;
