package io.parley.it;

/**
 * The tags that decide which command runs a test. An integration test needs one; a unit test
 * without one is in the default tier.
 */
public final class Tier {
  /** CI runs these tests: in the extended tier if that lists them, and otherwise by default. */
  public static final String DEFAULT = "default";

  /**
   * Only {@code mvn -Pfull verify} runs these tests. On a method, it overrides the class's tier.
   */
  public static final String FULL = "full";

  private Tier() {}
}
