/** Text and JSON, read and written strictly: nothing is replaced, guessed or skipped. */
@NullMarked
package io.parley.api.text;

import org.jspecify.annotations.NullMarked;
