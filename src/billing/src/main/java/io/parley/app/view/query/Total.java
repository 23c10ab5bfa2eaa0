package io.parley.app.view.query;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of one group in one window.
 *
 * @param start of the window, in microseconds since the epoch, even if the query begins later.
 *     Without a window, the query's own
 * @param end likewise
 * @param group for each of {@link TotalsQuery#by}; null where the entries have no such value
 * @param values for each of {@link TotalsQuery#values}; null where no entry has the value
 */
public record Total(
    long start, long end, List<@Nullable String> group, List<@Nullable String> values) {}
