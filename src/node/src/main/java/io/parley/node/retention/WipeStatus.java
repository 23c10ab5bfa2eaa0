package io.parley.node.retention;

/** Whether erased data may still be in this node's files. */
@FunctionalInterface
public interface WipeStatus {
  /** Reads the database. */
  boolean isPending();
}
