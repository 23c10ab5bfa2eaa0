package io.parley.node.error;

import org.jspecify.annotations.Nullable;

/**
 * An error that a caller can act on: it names the value and what would have been right. Nothing has
 * changed.
 *
 * <p>It has no stack trace: the message is enough, and thousands may wait in one batch for their
 * answers.
 */
public abstract sealed class ParleyException extends RuntimeException
    permits BelowFloorException,
        CheckpointVerificationFailedException,
        LimitReachedException,
        MergeConflictException,
        NodeNotRegisteredException,
        NoFailoverException,
        PreconditionFailedException,
        ReplicationException,
        SerialisationException,
        StaleStateException,
        StateMissingException,
        TooLargeException,
        UnconfirmedException,
        UnknownLaneException,
        UnknownNameException {
  private static final long serialVersionUID = 1;

  ParleyException(String message, @Nullable Throwable cause) {
    super(message, cause, false, false);
  }
}
