/** Reads CSV and workbooks as people save them. Where a file leaves doubt, it names an option. */
@NullMarked
package io.parley.app.load.table;

import org.jspecify.annotations.NullMarked;
