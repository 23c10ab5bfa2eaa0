package io.parley.node.error;

/**
 * The bytes of a checkpoint's state do not match their Merkle root or a chunk's hash. Either a
 * stored state is damaged, or an upload does not have the root that its sender stated.
 */
public final class CheckpointVerificationFailedException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** Takes a message that says which state is affected, and what does not match. */
  public CheckpointVerificationFailedException(String message) {
    super(message, null);
  }
}
