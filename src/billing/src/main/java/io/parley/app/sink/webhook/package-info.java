/** Posts entries to a URL, signed as Standard Webhooks specifies. */
@NullMarked
package io.parley.app.sink.webhook;

import org.jspecify.annotations.NullMarked;
