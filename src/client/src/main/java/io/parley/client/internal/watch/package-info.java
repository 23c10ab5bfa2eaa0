/** Serves watches and live maps from streams of server-sent events. */
@NullMarked
package io.parley.client.internal.watch;

import org.jspecify.annotations.NullMarked;
