package io.parley.checkpoint;

/**
 * The snapshot is inconsistent: cells were replaced while they were read, or are damaged. Nothing
 * was changed. Retry, as a last resort with writes paused.
 */
public final class TornSnapshotException extends RuntimeException {
  TornSnapshotException(String message) {
    super(message);
  }
}
