/** The commands that export and import. */
@NullMarked
package io.parley.cli.transfer;

import org.jspecify.annotations.NullMarked;
