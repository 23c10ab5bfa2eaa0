/** The questions that a view answers, and its answers. */
@NullMarked
package io.parley.app.view.query;

import org.jspecify.annotations.NullMarked;
