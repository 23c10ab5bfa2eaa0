package io.parley.node.state;

import io.parley.replica.WriteBatch;

/** Stages the parts of a batch as the writer does. */
public final class Staging {
  private Staging() {}

  public static void stage(Part<?> part, WriteBatch batch) {
    part.stage(batch);
  }
}
