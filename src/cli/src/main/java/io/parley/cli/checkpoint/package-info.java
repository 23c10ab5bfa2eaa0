/** The commands for checkpoints. */
@NullMarked
package io.parley.cli.checkpoint;

import org.jspecify.annotations.NullMarked;
