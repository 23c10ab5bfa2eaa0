package io.parley.gossip;

import io.parley.replica.internal.Patterns;
import java.util.List;

/**
 * A {@link RetentionWorld} whose streams get their policies from patterns, and whose nodes also
 * write definitions. Its older nodes know retention, but neither of these.
 */
final class PatternWorld extends RetentionWorld {
  static final List<String> PATTERNS_REACHED =
      List.of(
          "expired by a pattern",
          "pattern deleted",
          "policy conflict",
          "spared by a pattern",
          "definition written",
          "definition deleted",
          "pattern gated");

  PatternWorld(long seed) {
    super(seed);
  }

  @Override
  boolean hasPatterns() {
    return true;
  }

  @Override
  ProtocolVersions older() {
    return ProtocolVersions.upTo(Patterns.SINCE - 1);
  }
}
