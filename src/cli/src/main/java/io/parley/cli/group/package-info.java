/** The commands for consumer groups. */
@NullMarked
package io.parley.cli.group;

import org.jspecify.annotations.NullMarked;
