package io.parley.replica;

import io.parley.crdt.Origin;
import java.util.Set;

/**
 * Describes how a {@link Page} ends. Unless the end is {@link #CLEAN}, committing the page without
 * the next one could show part of an atomic batch (I13).
 *
 * @param open origins whose last commit in the page continues after it
 * @param skips whether the page skips replaced cells, whose replacements may be in a later page
 */
public record PageEnd(Set<Origin> open, boolean skips) {
  /** The end of a page that can be committed alone. */
  public static final PageEnd CLEAN = new PageEnd(Set.of(), false);

  /** Copies the set. */
  public PageEnd {
    open = Set.copyOf(open);
  }
}
