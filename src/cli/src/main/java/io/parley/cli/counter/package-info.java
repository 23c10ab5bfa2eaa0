/** The commands for counters. */
@NullMarked
package io.parley.cli.counter;

import org.jspecify.annotations.NullMarked;
