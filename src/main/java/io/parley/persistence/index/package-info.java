/**
 * Finds entries by stream, key, time and identity. The index changes in the transaction that writes
 * the entries. Keys, ids and sources may be personal, so it holds only their hashes.
 */
@NullMarked
package io.parley.persistence.index;

import org.jspecify.annotations.NullMarked;
