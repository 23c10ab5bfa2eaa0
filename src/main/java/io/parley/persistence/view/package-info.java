/** Stores the rows of views. */
@NullMarked
package io.parley.persistence.view;

import org.jspecify.annotations.NullMarked;
