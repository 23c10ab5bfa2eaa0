package io.parley.node.error;

/** A request continues a lane, and this node cannot tell which of its numbers have been used. */
public final class UnknownLaneException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** With a message that names the value and what would have been right. */
  public UnknownLaneException(String message) {
    super(message, null);
  }
}
