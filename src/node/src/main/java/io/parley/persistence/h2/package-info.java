/** Durability on an embedded H2: the redo log, compaction, and workarounds for its faults. */
@NullMarked
package io.parley.persistence.h2;

import org.jspecify.annotations.NullMarked;
