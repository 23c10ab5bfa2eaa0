/**
 * Formulas, which are a subset of SQL's expressions with exact arithmetic. Signed statements depend
 * on their results, so the meaning of a valid formula must never change.
 */
@NullMarked
package io.parley.app.view.formula;

import org.jspecify.annotations.NullMarked;
