/** Reads the JSON of payloads, and finds values in it. */
@NullMarked
package io.parley.view.payload;

import org.jspecify.annotations.NullMarked;
