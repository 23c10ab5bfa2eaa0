package io.parley.hazelcast;

/** Why a message was dropped. Later rounds make up for every drop. */
public enum DropReason {
  /** Sent before the member had joined, or after it was closed. */
  NOT_RUNNING,
  /** The outbox is full. */
  OUTBOX_FULL,
  /** For a node that is not a member now. */
  NO_MEMBER,
  /** For a member that speaks another protocol. */
  NO_COMMON_VERSION,
  /** The encoded message exceeds the size limit. */
  TOO_LONG,
  /** A push or transfer data for a silent member whose send window is full. */
  SILENT_MEMBER,
  /** Hazelcast, or the executor, refused it. */
  SEND_FAILED,

  /** The received message is too long or has too many fields. */
  OVERSIZED,
  /** What arrived is not a message. */
  MALFORMED,
  /** Arrived in a version of the protocol that this node does not speak. */
  WRONG_VERSION,
  /** Arrived with a value that is out of bounds or missing. */
  INVALID,
  /** Published by a member that does not state a node id, or has left. */
  UNKNOWN_SENDER,
  /** Its sender is not the node that the publishing member says it is. */
  SENDER_MISMATCH,
  /** A Hazelcast packet that neither membership nor topics need. */
  FORBIDDEN,
  /** The message does not prove which node sent it to this node. */
  UNPROVED,
  /** The sender sends too much and is ignored for a moment. */
  IGNORED,
  /** An administrator has split this node from its sender. */
  SPLIT,
  /** This node's own classes could not be loaded to read it. */
  UNREADABLE,
  /** The inbox is full. */
  INBOX_FULL
}
