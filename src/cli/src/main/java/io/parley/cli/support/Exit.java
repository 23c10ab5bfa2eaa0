package io.parley.cli.support;

import java.util.Set;

/**
 * How a command ends, with its exit code. The constants go from the best outcome to the worst, and
 * {@link #worst} relies on that order. Scripts rely on the codes.
 */
public enum Exit {
  OK(0, "Done, or verified"),
  NOT_READY(7, "Not ready, drained, replicated, cosigned or finished yet"),
  REFUSED(6, "The node refused the request, or it was not confirmed"),
  UNAVAILABLE(3, "Unavailable: network, login, server or a missing tile"),
  UNCHECKED(5, "Retention has removed entries or hashes that the audit needs"),
  UNPROVED(5, "Nothing contradicts the statements, but they are not fully proved"),
  BEHIND(4, "The source lacks entries or logs that an earlier audit or the statement saw"),
  USAGE(2, "Wrong arguments, or a local file that cannot be used"),
  FAILED(1, "Verification failed, or a test did not pass"),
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

  /** Whether the help of this command lists the code. */
  public boolean appliesTo(String command) {
    return switch (this) {
      case UNCHECKED -> command.equals("audit");
      case UNPROVED -> Set.of("verify", "recompute").contains(command);
      case BEHIND -> Set.of("audit", "recompute").contains(command);
      case FAILED ->
          Set.of("verify", "audit", "recompute", "export", "import", "sinks", "checkpoints")
              .contains(command);
      case REFUSED -> !Set.of("verify", "audit").contains(command);
      case NOT_READY ->
          Set.of(
                  "status",
                  "drain",
                  "append",
                  "counters",
                  "registers",
                  "sets",
                  "maps",
                  "checkpoints",
                  "audit",
                  "erase",
                  "views",
                  "totals",
                  "search",
                  "receipt",
                  "periods",
                  "close",
                  "statement",
                  "recompute")
              .contains(command);
      default -> true;
    };
  }
}
