/**
 * Writes a replica to one file, and verifies and merges such a file.
 *
 * <p>A file is a sequence of hash-chained <b>frames</b>. Most hold a <b>page</b> of <b>deltas</b>,
 * as in gossip. A delta has the <b>cells</b> (entries and named values) of one origin in a range of
 * versions.
 */
@NullMarked
package io.parley.export;

import org.jspecify.annotations.NullMarked;
