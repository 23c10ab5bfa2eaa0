package io.parley.node.archive;

import io.parley.archive.ArchiveStatus;
import org.jspecify.annotations.Nullable;

/**
 * The archive as one node sees it.
 *
 * @param url null if this node has no archive
 * @param failingSince microseconds since the epoch; 0 unless it fails
 * @param entries how many entries the whole cluster has archived
 * @param bytes the size of their payloads
 * @param work the progress of this node's archiver
 */
public record ArchiveView(
    @Nullable String url,
    State state,
    @Nullable String problem,
    long failingSince,
    long entries,
    long bytes,
    ArchiveStatus work,
    long requests,
    long failedRequests) {
  public enum State {
    /** The first check has not ended. */
    CHECKING,
    OK,
    SLOW,
    /** It can be read, but archiving fails. */
    FAILING,
    /** It cannot be read, or is needed and not configured. */
    UNAVAILABLE;

    public boolean isFailure() {
      return this == FAILING || this == UNAVAILABLE;
    }
  }
}
