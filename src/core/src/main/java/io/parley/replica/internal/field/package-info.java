/**
 * Checks the bounds of a cell's fields ({@link io.parley.replica.internal.field.Checks}), encodes
 * lists as one field ({@link io.parley.replica.internal.field.Records}), and adds up a cell's
 * weight ({@link io.parley.replica.internal.field.CellWeight}).
 */
@NullMarked
package io.parley.replica.internal.field;

import org.jspecify.annotations.NullMarked;
