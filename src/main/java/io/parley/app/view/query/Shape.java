package io.parley.app.view.query;

import io.parley.app.view.Window;
import io.parley.replica.ErasureCell;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which counted rows a scan reads, and what divides them into cells beside the stream and the site.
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
