package io.parley.app.view.query;

import io.parley.app.view.Window;
import io.parley.replica.ErasureCell;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which counted rows a scan for totals reads, and how it divides them into {@linkplain Label
 * cells}: always by stream and site, and as needed by window, key and fields. Queries with equal
 * shapes can share cached subtotals.
 *
 * @param fields positions in the definition, ascending
 * @param masked the erasures of keys whose rows it leaves out
 */
public record Shape(
    Match match,
    @Nullable Window window,
    boolean hasKey,
    List<Integer> fields,
    List<ErasureCell> masked) {}
