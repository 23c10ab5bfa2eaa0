package io.parley.node.monitor;

/** The measurements that {@link History} keeps. Times are in milliseconds. */
public enum Figure {
  /** Local writes per second. Writes to one name in one batch count once. */
  WRITES("writes"),
  ANSWER_MEDIAN("answerMedian"),
  ANSWER_P99("answerP99"),
  COMMIT_MEDIAN("commitMedian"),
  COMMIT_P99("commitP99"),
  /** From an entry's timestamp at another node to its commit here. */
  CONVERGENCE_MEDIAN("convergenceMedian"),
  CONVERGENCE_P99("convergenceP99"),
  /** Messages, and their bytes, per second. */
  SENT("sent"),
  SENT_BYTES("sentBytes"),
  RECEIVED("received"),
  RECEIVED_BYTES("receivedBytes"),
  /** Messages that were refused or dropped, per second. */
  REFUSED("refused");

  private final String label;

  Figure(String label) {
    this.label = label;
  }

  /** Its name in JSON. */
  public String label() {
    return label;
  }
}
