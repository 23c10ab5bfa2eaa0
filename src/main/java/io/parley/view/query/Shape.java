package io.parley.view.query;

import io.parley.view.Window;
import io.parley.view.rows.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which counted rows a scan reads, and what divides them into cells beside the stream and the site.
 *
 * @param terms each row has all of them
 * @param fields positions in the definition, ascending
 */
public record Shape(
    List<Key> terms, @Nullable Window window, boolean hasKey, List<Integer> fields) {}
