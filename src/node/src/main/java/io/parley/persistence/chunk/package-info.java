/**
 * The states of checkpoints, as chunks that are stored once each.
 *
 * <p>Within {@code persistence}, uses only {@code transaction}.
 */
@NullMarked
package io.parley.persistence.chunk;

import org.jspecify.annotations.NullMarked;
