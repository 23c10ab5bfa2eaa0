/**
 * What a view remembers of the entries that are gone, as values that merge. {@link
 * io.parley.app.view.trace.Traces} explains them.
 */
@NullMarked
package io.parley.app.view.trace;

import org.jspecify.annotations.NullMarked;
