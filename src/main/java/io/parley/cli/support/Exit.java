package io.parley.cli.support;

/** How a command ends, from the best outcome to the worst. */
public enum Exit {
  OK(0, "Verified"),
  UNAVAILABLE(3, "The log could not be read: network, login or a missing tile"),
  UNLINKED(5, "With --strict: the link to an earlier head is pruned"),
  BEHIND(4, "The source lacks entries or logs that an earlier audit saw"),
  USAGE(2, "Wrong arguments, or a local file that cannot be used"),
  FAILED(1, "Verification failed"),
  BUG(70, "Internal error");

  public final int code;
  public final String meaning;

  Exit(int code, String meaning) {
    this.code = code;
    this.meaning = meaning;
  }

  public Exit worst(Exit other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
