/** Turns the bytes of a file or a pipe into entries, in bounded memory. */
@NullMarked
package io.parley.app.load.read;

import org.jspecify.annotations.NullMarked;
