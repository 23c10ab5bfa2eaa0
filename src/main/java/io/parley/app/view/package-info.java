/** A view's definition, and what it makes of an entry. */
@NullMarked
package io.parley.app.view;

import org.jspecify.annotations.NullMarked;
