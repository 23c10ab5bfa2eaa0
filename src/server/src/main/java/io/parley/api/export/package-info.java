/** Streams exports and imports over HTTP. */
@NullMarked
package io.parley.api.export;

import org.jspecify.annotations.NullMarked;
