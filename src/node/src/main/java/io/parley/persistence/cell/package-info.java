/**
 * Stores, caches and reads named cells: the replicated values other than log entries, such as
 * counters, registers and policies.
 */
@NullMarked
package io.parley.persistence.cell;

import org.jspecify.annotations.NullMarked;
