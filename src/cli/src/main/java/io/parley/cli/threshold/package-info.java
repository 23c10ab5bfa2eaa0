/** The command for the thresholds of views. */
@NullMarked
package io.parley.cli.threshold;

import org.jspecify.annotations.NullMarked;
