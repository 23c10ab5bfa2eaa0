package io.parley.app.view.query;

import org.jspecify.annotations.Nullable;

/**
 * The range of windows and keys that can still be on a page of totals. A scan may skip all rows
 * outside it.
 *
 * @param first the start of the first window
 * @param firstKey the least key in that window; null for any
 * @param last the start of the last window; {@link Long#MAX_VALUE} for any
 * @param lastKey the greatest key in that window; null for any
 */
public record Extent(long first, @Nullable String firstKey, long last, @Nullable String lastKey) {
  public static final Extent ALL = new Extent(Long.MIN_VALUE, null, Long.MAX_VALUE, null);
}
