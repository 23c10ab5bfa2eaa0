package io.parley.view.query;

import io.parley.view.rows.Key;
import io.parley.view.words.Words;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which rows of an index a scan reads.
 *
 * @param terms each row has all of them
 * @param filter is for counted rows only
 */
public record Match(List<Key> terms, @Nullable Words words, @Nullable Filter filter) {
  public static Match of(List<Key> terms) {
    return new Match(terms, null, null);
  }
}
