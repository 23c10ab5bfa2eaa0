/** What both ends of a link do: send and receive entries, erasures and registers. */
@NullMarked
package io.parley.app.site.exchange;

import org.jspecify.annotations.NullMarked;
