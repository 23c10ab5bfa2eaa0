/** The commands for sinks. */
@NullMarked
package io.parley.cli.sink;

import org.jspecify.annotations.NullMarked;
