package io.parley.checkpoint;

/** Why a transfer message was refused. */
public enum TransferRefusal {
  /** From a node that may neither be asked nor answered. */
  NOT_A_PEER,
  /**
   * An answer that matches no open request: unsolicited, duplicate, late, or from the wrong peer.
   */
  UNASKED,
  /**
   * A list whose root, chunk count or size does not match the state, or that lacks a requested
   * part.
   */
  WRONG_LIST,
  /** Not the bytes of the chunks that were asked for. */
  WRONG_CHUNK,
  /** More requests than are answered to one peer between two ticks. */
  TOO_MANY_REQUESTS
}
