/** Reads the JSON of payloads and definitions. */
@NullMarked
package io.parley.json;

import org.jspecify.annotations.NullMarked;
