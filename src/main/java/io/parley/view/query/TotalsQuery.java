package io.parley.view.query;

import io.parley.view.Window;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks for totals.
 *
 * @param window null: one total for the whole time
 * @param by positions of fields, {@link Selection#KEY}, {@link Selection#STREAM} and {@link
 *     Selection#SITE}
 * @param values the positions of the values to compute
 */
public record TotalsQuery(
    Selection selection, @Nullable Window window, List<Integer> by, List<Integer> values) {}
