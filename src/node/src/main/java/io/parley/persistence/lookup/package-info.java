/**
 * Finds entries by the hash of their identity or key, in two Lucene indexes. They hold nothing that
 * the log lacks, so they are committed now and then, and catch up with the log when they are
 * opened.
 *
 * <p>The store writes through {@link io.parley.persistence.lookup.LookupKeeper}, and reads through
 * {@link io.parley.persistence.lookup.EntryLookup}. {@code Indexes} explains how both work.
 *
 * <p>A <b>position</b> is an entry's {@link io.parley.persistence.log.OriginKey}.
 */
@NullMarked
package io.parley.persistence.lookup;

import org.jspecify.annotations.NullMarked;
