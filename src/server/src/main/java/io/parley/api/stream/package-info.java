/** The log for consumers, as pages and as server-sent events. */
@NullMarked
package io.parley.api.stream;

import org.jspecify.annotations.NullMarked;
