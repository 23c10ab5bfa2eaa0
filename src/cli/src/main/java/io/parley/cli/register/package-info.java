/** The commands for registers. */
@NullMarked
package io.parley.cli.register;

import org.jspecify.annotations.NullMarked;
