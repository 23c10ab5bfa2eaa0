package io.parley.app.view.query;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of results. It may be short or empty although more follow.
 *
 * @param next continues the same query at any node; null at the end
 */
public record ResultPage<T>(List<T> items, @Nullable String next) {}
