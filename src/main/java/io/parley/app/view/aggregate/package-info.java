/** The ways to combine the values of a group of entries, with one class for each. */
@NullMarked
package io.parley.app.view.aggregate;

import org.jspecify.annotations.NullMarked;
