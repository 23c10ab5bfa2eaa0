/** The questions that a view answers, and its answers. */
@NullMarked
package io.parley.view.query;

import org.jspecify.annotations.NullMarked;
