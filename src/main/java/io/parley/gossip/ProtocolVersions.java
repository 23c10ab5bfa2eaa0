package io.parley.gossip;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The versions of the protocol that a node speaks: all from the lowest to the highest. Each node
 * states its own; two nodes speak the highest that both know.
 *
 * @param lowest from 1
 * @param highest not below the lowest
 */
public record ProtocolVersions(int lowest, int highest) {
  /** What this release can speak. */
  public static final ProtocolVersions ALL = new ProtocolVersions(4, 19);

  /** The versions of a node that states none, because its release is too old to do so. */
  public static final ProtocolVersions UNSTATED = new ProtocolVersions(2, 2);

  private static final Pattern TEXT = Pattern.compile("([1-9]\\d{0,8})-([1-9]\\d{0,8})");

  /** Refuses a range that is empty or begins below 1. */
  public ProtocolVersions {
    if (lowest < 1 || highest < lowest) {
      throw new IllegalArgumentException(
          "protocol versions: got %d to %d, want 1 <= lowest <= highest"
              .formatted(lowest, highest));
    }
  }

  /** All that this release can speak, up to {@code highest}. */
  public static ProtocolVersions upTo(int highest) {
    return new ProtocolVersions(ALL.lowest, highest);
  }

  /**
   * Parses the versions that a node states with {@link #text}.
   *
   * @param text null, or not of that form: {@link #UNSTATED}
   */
  public static ProtocolVersions stated(String text) {
    Matcher parts = TEXT.matcher(text == null ? "" : text);
    if (!parts.matches()) {
      return UNSTATED;
    }
    int lowest = Integer.parseInt(parts.group(1));
    int highest = Integer.parseInt(parts.group(2));
    return lowest <= highest ? new ProtocolVersions(lowest, highest) : UNSTATED;
  }

  /** The form that nodes exchange: "4-5". */
  public String text() {
    return lowest + "-" + highest;
  }

  /** Whether this version is among them. */
  public boolean include(long version) {
    return lowest <= version && version <= highest;
  }

  /** The highest version in both ranges; empty if there is none. */
  public OptionalInt common(ProtocolVersions other) {
    int common = Math.min(highest, other.highest);
    return include(common) && other.include(common) ? OptionalInt.of(common) : OptionalInt.empty();
  }

  /** For people: "4 to 5". */
  @Override
  public String toString() {
    return lowest == highest ? "" + lowest : lowest + " to " + highest;
  }
}
