package io.parley.gossip;

import java.util.List;

/**
 * A {@link RetentionWorld} whose streams get their policies from patterns, and whose nodes also
 * write definitions.
 */
final class PatternWorld extends RetentionWorld {
  static final List<String> PATTERNS_REACHED =
      List.of(
          "expired by a pattern",
          "pattern deleted",
          "policy conflict",
          "spared by a pattern",
          "definition written",
          "definition deleted");

  PatternWorld(long seed) {
    super(seed);
  }

  @Override
  boolean hasPatterns() {
    return true;
  }
}
