package io.parley.replica.internal.stream;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Compares valid stream patterns. A stream's name is the pattern that matches only that stream. */
public final class Patterns {

  /**
   * The most specific first: at the first token where two differ, a name comes before {@code *},
   * and that before {@code **}. So a pattern comes before every other that {@link #covers} it.
   */
  public static final Comparator<String> BY_SPECIFICITY =
      Comparator.comparing(Patterns::ranks).thenComparing(Comparator.naturalOrder());

  private Patterns() {}

  public static boolean hasWildcard(String pattern) {
    return pattern.indexOf('*') >= 0;
  }

  /** Whether a pattern matches every stream that a name or another pattern does. */
  public static boolean covers(String pattern, String name) {
    int at = 0;
    for (int i = 0; i < pattern.length(); i++) {
      if (at == name.length()) {
        return false;
      }
      if (pattern.startsWith("**", i)) {
        return true;
      }
      if (pattern.charAt(i) == '*') {
        if (name.startsWith("**", at)) {
          return false;
        }
        int dot = name.indexOf('.', at);
        at = dot < 0 ? name.length() : dot;
      } else if (pattern.charAt(i) != name.charAt(at++)) {
        return false;
      }
    }
    return at == name.length();
  }

  /** Whether one of the patterns {@link #covers} a name. */
  public static boolean anyCovers(Iterable<String> patterns, String name) {
    for (String pattern : patterns) {
      if (covers(pattern, name)) {
        return true;
      }
    }
    return false;
  }

  /** The pattern of the streams that both match; empty if there are none. It may be too long. */
  public static Optional<String> intersection(String one, String other) {
    List<String> left = tokens(one);
    List<String> right = tokens(other);
    List<String> common = new ArrayList<>();
    for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
      String a = left.get(i);
      String b = right.get(i);
      if (a.equals("**") || b.equals("**")) {
        List<String> rest = a.equals("**") ? right : left;
        common.addAll(rest.subList(i, rest.size()));
        return Optional.of(String.join(".", common));
      }
      if (!a.equals(b) && !a.equals("*") && !b.equals("*")) {
        return Optional.empty();
      }
      common.add(a.equals("*") ? b : a);
    }
    return left.size() == right.size() ? Optional.of(String.join(".", common)) : Optional.empty();
  }

  private static List<String> tokens(String pattern) {
    return List.of(pattern.split("\\.", -1));
  }

  /** A sort key with a digit for each token: 0 for a name, 1 for {@code *} and 2 for {@code **}. */
  private static String ranks(String pattern) {
    StringBuilder ranks = new StringBuilder();
    tokens(pattern).forEach(token -> ranks.append(hasWildcard(token) ? token.length() : 0));
    return ranks.toString();
  }
}
