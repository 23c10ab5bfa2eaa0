/** The Lucene index of a view: its documents, and the scans that read them. */
@NullMarked
package io.parley.app.view.columns;

import org.jspecify.annotations.NullMarked;
