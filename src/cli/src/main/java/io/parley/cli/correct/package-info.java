/** The command that voids and replaces events. */
@NullMarked
package io.parley.cli.correct;

import org.jspecify.annotations.NullMarked;
