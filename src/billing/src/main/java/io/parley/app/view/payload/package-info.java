/** Finds values in the JSON of payloads. */
@NullMarked
package io.parley.app.view.payload;

import org.jspecify.annotations.NullMarked;
