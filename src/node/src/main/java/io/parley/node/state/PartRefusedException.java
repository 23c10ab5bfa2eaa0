package io.parley.node.state;

/** One write of an atomic batch was refused, so nothing was written. */
public final class PartRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int index;

  public PartRefusedException(int index, RuntimeException why) {
    super("write " + index + ": " + why.getMessage(), why);
    this.index = index;
  }

  /** The index of the refused write, from 0. */
  public int index() {
    return index;
  }
}
