/** The routes of the log and its feed. */
@NullMarked
package io.parley.api.log;

import org.jspecify.annotations.NullMarked;
