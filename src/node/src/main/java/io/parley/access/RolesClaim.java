package io.parley.access;

import io.parley.crdt.InvalidInputException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds a token's roles and rights by a dotted path. A dot either leads into a nested object or is
 * part of a name, as in Auth0's {@code https://example.com/roles}. If both exist, the nested one
 * counts.
 */
public final class RolesClaim {
  private RolesClaim() {}

  /** The known roles at a path, which is given as its parts between the dots. */
  static Set<Role> roles(Map<String, Object> claims, List<String> path) {
    Object claim = find(claims, path);
    List<?> labels = List.of();
    if (claim instanceof List<?> list) {
      labels = list;
    } else if (claim instanceof String text) {
      labels = Arrays.asList(text.split(" ", -1));
    }
    Set<Role> roles = EnumSet.noneOf(Role.class);
    labels.forEach(label -> Role.of(String.valueOf(label)).ifPresent(roles::add));
    return roles;
  }

  /**
   * The rights at a path: an object, the text form, or a list of its words. Only a missing claim
   * means no restriction; a malformed one causes an {@link InvalidInputException}.
   */
  static Rights rights(Map<String, Object> claims, List<String> path) {
    Object claim = find(claims, path);
    if (claim instanceof Map<?, ?> lists) {
      return RightsFormat.of(lists);
    } else if (claim instanceof List<?> words) {
      return RightsFormat.parse(
          words.stream().map(String::valueOf).collect(Collectors.joining(" ")));
    }
    return claim == null ? Rights.ALL : RightsFormat.parse(claim.toString());
  }

  /**
   * Returns the value at a path, or null. For the parts a, b and c, it tries the member "a" first,
   * then "a.b", and then "a.b.c".
   */
  public static @Nullable Object find(@Nullable Object value, List<String> path) {
    if (path.isEmpty()) {
      return value;
    }
    if (value instanceof Map<?, ?> object) {
      for (int parts = 1; parts <= path.size(); parts++) {
        String name = String.join(".", path.subList(0, parts));
        Object found = find(object.get(name), path.subList(parts, path.size()));
        if (found != null) {
          return found;
        }
      }
    }
    return null;
  }
}
