/** The ways to combine the values of a group of entries. */
@NullMarked
package io.parley.app.view.aggregate;

import org.jspecify.annotations.NullMarked;
