/** What requests need from the application server: threads, timeouts and connections. */
@NullMarked
package io.parley.api.server;

import org.jspecify.annotations.NullMarked;
