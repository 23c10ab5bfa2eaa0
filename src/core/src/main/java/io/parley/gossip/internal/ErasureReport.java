package io.parley.gossip.internal;

import java.util.List;
import java.util.regex.Pattern;

/**
 * How far a node has come with the erasures.
 *
 * @param finished a mark that stands for the first erasures, in their common order, whose data the
 *     node has removed everywhere; 0 if there are none. It is not their count
 * @param heldBy the kinds of the erasure steps that the remaining erasures have yet to pass at that
 *     node
 */
public record ErasureReport(long finished, List<String> heldBy) {
  private static final int MAX_KINDS = 16;
  private static final Pattern KIND = Pattern.compile("[a-z-]{1,24}");

  public static final ErasureReport NONE = new ErasureReport(0, List.of());

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public ErasureReport {
    heldBy = List.copyOf(heldBy);
    if (heldBy.size() > MAX_KINDS || !heldBy.stream().allMatch(KIND.asMatchPredicate())) {
      throw new IllegalArgumentException(
          "held by: got other kinds, want at most " + MAX_KINDS + " that match " + KIND);
    }
  }

  /** An upper bound of its size in a message, in bytes. */
  public long weight() {
    return 16 + heldBy.stream().mapToLong(kind -> 2 + kind.length()).sum();
  }
}
