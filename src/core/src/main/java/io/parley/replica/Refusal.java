package io.parley.replica;

/** Why data from a peer was refused. */
public enum Refusal {
  /** It builds on versions that are not here. */
  GAP,
  /** It contradicts itself. */
  INVALID,
  /**
   * The history of this origin forked: the log's root differs, or sequences, timestamps or sums do
   * not continue what is here.
   */
  FORK,
  /** Stamped further ahead of this node's clock than allowed. */
  CLOCK_AHEAD,
  /** More origins than {@link Limits#MAX_ORIGINS}, or more new ones than its sender may bring. */
  TOO_MANY_ORIGINS,
  /**
   * The sender relays more of a live node's history than that node itself has said it has. The
   * writes may be made up, so they wait for that confirmation.
   */
  UNWITNESSED,
  /** A push of an origin that is not its sender's. */
  FOREIGN_ORIGIN,
  /** From a node that bears this node's id. */
  OWN_NODE,
  /** From a node that is not a peer. */
  UNKNOWN_PEER,
  /** From a peer that was removed. */
  REMOVED_PEER,
  /** More digests, claims, or pages that bring nothing, than a healthy node sends. */
  TOO_MANY_MESSAGES,
  /**
   * A push could not be applied yet, and the queue in which such pushes wait is full. Gossip brings
   * its writes later.
   */
  HOLD_FULL,
  /** A kind of message for which this node has no handler. */
  UNKNOWN_KIND
}
