package io.parley.node.error;

/** A request names a state whose bytes this node does not have. The caller uploads it again. */
public final class StateMissingException extends ParleyException {
  private static final long serialVersionUID = 1;

  public StateMissingException(String message) {
    super(message, null);
  }
}
