/** Lucene indexes whose files are checksummed pages in the node's database. */
@NullMarked
package io.parley.segment;

import org.jspecify.annotations.NullMarked;
