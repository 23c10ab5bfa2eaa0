package io.parley.node.revert;

import java.util.function.DoubleConsumer;

/** Turns the progress of equal steps into the share of the whole that is done. */
final class Progress {
  private final DoubleConsumer listener;
  private final int steps;
  private int finished;
  private double share;

  Progress(DoubleConsumer listener, int steps) {
    this.listener = listener;
    this.steps = steps;
  }

  void at(long done, long total) {
    share = (finished + (double) done / Math.max(1, total)) / steps;
    repeat();
  }

  /** Reports the same share again, to show that work of unknown length goes on. */
  void repeat() {
    listener.accept(share);
  }

  void nextStep() {
    finished++;
  }
}
