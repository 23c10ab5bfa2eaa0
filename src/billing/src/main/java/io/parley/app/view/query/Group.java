package io.parley.app.view.query;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of one group of totals.
 *
 * @param values by slot; see {@link Derivation}. Those that are not asked for are null
 */
public record Group(Name name, @Nullable String[] values) {
  private static final Comparator<@Nullable String> TEXTS =
      Comparator.nullsFirst(Comparator.naturalOrder());

  /**
   * Names a group.
   *
   * @param start of its window, or {@link Label#ALWAYS}
   */
  public record Name(long start, List<@Nullable String> texts) implements Comparable<Name> {
    @Override
    public int compareTo(Name other) {
      int order = Long.compare(start, other.start);
      for (int i = 0; order == 0 && i < texts.size(); i++) {
        order = TEXTS.compare(texts.get(i), other.texts.get(i));
      }
      return order;
    }
  }
}
