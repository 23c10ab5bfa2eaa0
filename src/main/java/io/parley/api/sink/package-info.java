/** The routes of sinks, and the bodies of webhooks. */
@NullMarked
package io.parley.api.sink;

import org.jspecify.annotations.NullMarked;
