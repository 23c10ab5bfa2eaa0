/** The commands that write and read entries. */
@NullMarked
package io.parley.cli.log;

import org.jspecify.annotations.NullMarked;
