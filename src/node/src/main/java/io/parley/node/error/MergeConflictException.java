package io.parley.node.error;

/**
 * A request conflicts with the node's present state. Examples are a second, different value for
 * something immutable, a sum that overflows, and a revert while another is under way.
 */
public final class MergeConflictException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** With a message that names the value and what would have been right. */
  public MergeConflictException(String message) {
    super(message, null);
  }
}
