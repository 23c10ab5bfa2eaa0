package io.parley.client;

/** Routes that older nodes do not have. */
enum Feature {
  VIEWS("has no views; upgrade it to a release of protocol 16 or newer"),
  CLOUD_EVENTS("takes no CloudEvents; upgrade it");

  private final String advice;

  Feature(String advice) {
    this.advice = advice;
  }

  static boolean isMissing(RefusedException refusal) {
    return refusal.type().equals(ConsumerGroup.NO_SUCH_PATH);
  }

  /**
   * Names the feature if an older node has refused its path; returns any other refusal as it is.
   */
  RefusedException explain(RefusedException refusal) {
    return isMissing(refusal)
        ? new RefusedException(
            refusal.status(), refusal.type(), "This node " + advice, refusal.node().orElse(null))
        : refusal;
  }
}
