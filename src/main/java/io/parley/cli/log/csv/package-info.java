/** Reads CSV as people save it. Where a file leaves doubt, it refuses and names an option. */
@NullMarked
package io.parley.cli.log.csv;

import org.jspecify.annotations.NullMarked;
