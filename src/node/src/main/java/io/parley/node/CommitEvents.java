package io.parley.node;

/** Notifies listeners of this node's commits. */
public interface CommitEvents {

  /** Runs {@code listener} on a server thread after each commit, until the handle is closed. */
  AutoCloseable onCommit(Runnable listener);
}
