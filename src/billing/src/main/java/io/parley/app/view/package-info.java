/**
 * A view's definition, and how it is applied to one entry.
 *
 * <p>A <b>view</b> says which streams to read, and where an entry's payload has its time, its key,
 * the <b>fields</b> to group by, and the <b>values</b> to add up. A view with <b>periods</b> can
 * close each into a signed <b>statement</b>. Signed figures must be reproducible for ever, so a
 * change in how entries are read gets a new number of <b>rules</b>, and old views keep theirs.
 *
 * <p>Start with {@link io.parley.app.view.ViewDefinition} and {@link
 * io.parley.app.view.EntryReader}.
 */
@NullMarked
package io.parley.app.view;

import org.jspecify.annotations.NullMarked;
