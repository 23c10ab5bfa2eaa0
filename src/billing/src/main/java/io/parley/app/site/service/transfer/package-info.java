/** What both ends of a link do: send and receive entries, erasures and registers. */
@NullMarked
package io.parley.app.site.service.transfer;

import org.jspecify.annotations.NullMarked;
