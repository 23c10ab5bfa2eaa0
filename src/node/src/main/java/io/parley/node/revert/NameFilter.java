package io.parley.node.revert;

import org.jspecify.annotations.Nullable;

/**
 * The items that a caller asks for.
 *
 * @param exact whether {@code prefix} is the whole name
 * @param type null: all types
 */
public record NameFilter(String prefix, boolean exact, @Nullable ValueType type) {
  boolean matches(Item item) {
    return (type == null || type == item.type())
        && (exact ? item.name().equals(prefix) : item.name().startsWith(prefix));
  }
}
