/**
 * Finds entries by stream, key, time and identity. The tables change in the transaction that writes
 * the entries; {@link io.parley.persistence.lookup} has the keys and ids. Keys, ids and sources may
 * be personal, so only their hashes are indexed.
 */
@NullMarked
package io.parley.persistence.index;

import org.jspecify.annotations.NullMarked;
