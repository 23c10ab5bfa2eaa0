/**
 * The Lucene index of a view: its documents, and the scans that read them.
 *
 * <p>Each <b>row</b> of a view is one document. Queries read its <b>columns</b> (doc values), and
 * decode only the rows that they return. A <b>cell</b> is a set of rows that a query does not tell
 * apart: they share a window of time, a stream, a site, and the key and fields that it uses.
 */
@NullMarked
package io.parley.app.view.columns;

import org.jspecify.annotations.NullMarked;
