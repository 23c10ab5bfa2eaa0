/** The columns in which tables show a view's values and windows. */
@NullMarked
package io.parley.cli.view.column;

import org.jspecify.annotations.NullMarked;
