/**
 * Lucene indexes whose files are checksummed pages in the node's database, and Lucene's sort of
 * large files.
 */
@NullMarked
package io.parley.segment;

import org.jspecify.annotations.NullMarked;
