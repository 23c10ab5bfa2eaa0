package io.parley.replica;

/**
 * A node's own record that commits or rolls back with a batch, such as the response under an
 * idempotency key. It is not replicated, and no digest covers it.
 */
public interface Attachment {
  /** Identifies it among the attachments of its class. */
  String key();

  /** About the bytes of its content, if that can be large. */
  default int weight() {
    return 0;
  }
}
