/** A view's definition, and what it makes of an entry. */
@NullMarked
package io.parley.view;

import org.jspecify.annotations.NullMarked;
