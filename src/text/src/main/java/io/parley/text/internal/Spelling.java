package io.parley.text.internal;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Suggests the name that a user has probably meant. The launcher needs it, and has no library. */
public final class Spelling {
  private static final int MAX_CHARS = 128;

  private Spelling() {}

  /** The known name that is nearest to a wrong one, if it is near enough. */
  public static Optional<String> nearest(String wrong, Collection<String> known) {
    String plain = plain(wrong);
    return known.stream()
        .filter(name -> Math.max(name.length(), wrong.length()) <= MAX_CHARS)
        .filter(name -> isNear(plain, plain(name)))
        .min(Comparator.comparingInt(name -> distance(plain, plain(name))));
  }

  /** The end of a message: the nearest name, or else all of them. */
  public static String hint(String wrong, Collection<String> known) {
    return nearest(wrong, known)
        .map(name -> "did you mean \"" + name + "\"?")
        .orElse("want one of " + known);
  }

  /**
   * Allows about one edit in three characters, or one name within the other if both have at least
   * four.
   */
  private static boolean isNear(String wrong, String name) {
    return distance(wrong, name) <= (wrong.length() + 1) / 3
        || (Math.min(wrong.length(), name.length()) >= 4
            && (name.contains(wrong) || wrong.contains(name)));
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[ _-]", "");
  }

  /**
   * The number of characters that must be added, removed, replaced, or swapped with a neighbour.
   */
  private static int distance(String one, String other) {
    int[][] edits = new int[one.length() + 1][other.length() + 1];
    for (int i = 0; i <= one.length(); i++) {
      for (int j = 0; j <= other.length(); j++) {
        if (i == 0 || j == 0) {
          edits[i][j] = i + j;
          continue;
        }
        int replaced = edits[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
        edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
        if (i > 1
            && j > 1
            && one.charAt(i - 1) == other.charAt(j - 2)
            && one.charAt(i - 2) == other.charAt(j - 1)) {
          edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
        }
      }
    }
    return edits[one.length()][other.length()];
  }
}
