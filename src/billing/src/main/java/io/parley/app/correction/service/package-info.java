/**
 * Finds an event and its corrections, and voids or replaces it.
 *
 * <p>Entries never change, so a <b>correction</b> is a further entry, which either <b>voids</b> an
 * earlier one or <b>replaces</b> its key and payload. An <b>event</b> is the original entry, any
 * <b>copies</b> of it with the same identity, and its corrections. Each of these is a
 * <b>version</b> of the event, and the last correction in the log's order counts.
 */
@NullMarked
package io.parley.app.correction.service;

import org.jspecify.annotations.NullMarked;
