package io.parley.persistence.query;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A page of named items, in name order.
 *
 * @param items may be fewer than were asked for, or none, though others follow
 * @param next the name after which others may follow; empty: these are the last
 */
public record NamedPage<T>(List<T> items, Optional<String> next) {
  /** Copies the list. */
  public NamedPage {
    items = List.copyOf(items);
  }

  /** A page of the first {@code max} items. Extra items only show that more follow. */
  public static <T> NamedPage<T> first(int max, List<T> items, Function<T, String> name) {
    return items.size() <= max
        ? new NamedPage<>(items, Optional.empty())
        : new NamedPage<>(items.subList(0, max), Optional.of(name.apply(items.get(max - 1))));
  }

  /** The same page with each item mapped. */
  public <R> NamedPage<R> map(Function<T, R> other) {
    return new NamedPage<>(items.stream().map(other).toList(), next);
  }
}
