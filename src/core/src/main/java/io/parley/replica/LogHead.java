package io.parley.replica;

import io.parley.merkle.Hash;
import io.parley.replica.internal.field.Checks;
import java.util.Objects;

/** The size and RFC 9162 root of one origin's log. */
public record LogHead(long size, Hash root) {

  /**
   * Takes the place of a head that a node cannot state, because its version of the origin still
   * lies before the point at which the log is cut. Code that compares heads must skip it, or it
   * would see a fork.
   */
  public static final LogHead UNKNOWN = new LogHead(0, Hash.of(new byte[Hash.SIZE]));

  /** Refuses a negative size. */
  public LogHead {
    Checks.atLeast("log size", size, 0);
    Objects.requireNonNull(root, "root");
  }
}
