/** The routes that correct events and list the corrections. */
@NullMarked
package io.parley.api.correction;

import org.jspecify.annotations.NullMarked;
