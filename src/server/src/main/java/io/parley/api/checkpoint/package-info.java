/** The routes of checkpoints and their states. */
@NullMarked
package io.parley.api.checkpoint;

import org.jspecify.annotations.NullMarked;
