/** The variables and commands that a terminal gets for a local cluster. */
@NullMarked
package io.parley.run.shell;

import org.jspecify.annotations.NullMarked;
