/** The encoding of a view's rows, and of the keys by which they are found and ordered. */
@NullMarked
package io.parley.app.view.rows;

import org.jspecify.annotations.NullMarked;
