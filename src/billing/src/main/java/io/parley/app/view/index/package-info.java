/**
 * The rows of views, how they follow the log, and the totals and searches over them.
 *
 * <p>Start with {@link io.parley.app.view.index.Indexer}. The terms of this package are:
 *
 * <ul>
 *   <li><b>Row</b>: what a view keeps of one entry. It is one Lucene document.
 *   <li><b>Build</b>: a view's open index, with the state that is kept in memory beside it.
 *   <li><b>Cursor</b>: how far each origin's log has been read, as a version vector.
 *   <li><b>Copies</b>: entries with the same identity. Their <b>verdict</b> is which of them
 *       counts.
 *   <li><b>Removal</b>: an erasure or an expiry. The entries that it takes are <b>gone</b>.
 *   <li><b>Trace</b>: a small replicated fact about an entry that is gone.
 *   <li><b>Settled</b>: read by a final statement, which is one that no rival can replace any more.
 *   <li><b>Credit</b>: the negative amount by which a later statement takes a billed entry back,
 *       after a correction has voided it. The credit is <b>lost</b> if the entry is gone before
 *       that.
 *   <li><b>Account</b>: a period's count of entries by {@link io.parley.app.view.Fate}.
 * </ul>
 */
@NullMarked
package io.parley.app.view.index;

import org.jspecify.annotations.NullMarked;
