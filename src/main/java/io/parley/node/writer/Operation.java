package io.parley.node.writer;

import io.parley.replica.WriteBatch;

/** A write that stages its effect on a batch. The caller gets its result after the commit. */
@FunctionalInterface
public interface Operation<T> {
  /** Runs on the writer; an exception means that it staged nothing. */
  T stage(WriteBatch batch);
}
