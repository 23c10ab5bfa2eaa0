/** The routes of sinks, and the bodies of webhooks. */
@NullMarked
package io.parley.app.sink.http;

import org.jspecify.annotations.NullMarked;
