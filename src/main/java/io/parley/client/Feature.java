package io.parley.client;

import java.util.concurrent.CompletableFuture;

/** Routes, query parameters and fields that older nodes do not have. */
enum Feature {
  VIEWS("has no views; upgrade it to a release of protocol 16 or newer"),
  COLLECTIONS("has no sets or maps; upgrade it"),
  SERIES("has no series of checkpoints; upgrade it"),
  TOKENS("issues no tokens or links; upgrade it"),
  THRESHOLDS("has no thresholds; upgrade it"),
  CLOUD_EVENTS("takes no CloudEvents; upgrade it"),
  FLOORS("cannot check a counter's floor; upgrade it"),
  COUNTER_EXPIRY("cannot expire counters; upgrade it"),
  CORRECTIONS("has no corrections; upgrade it");

  private final String advice;

  Feature(String advice) {
    this.advice = advice;
  }

  static boolean isMissing(RefusedException refusal) {
    return refusal.type().equals(ConsumerGroup.NO_SUCH_PATH)
        || lacksParameter(refusal)
        || lacksOperation(refusal)
        || refusal.detail().matches("field \"?series\"?: unknown.*");
  }

  private static boolean lacksOperation(RefusedException refusal) {
    return refusal
        .detail()
        .matches("line \\d+: (op: got \\S+, want one of|field \"?atLeast\"?: unknown).*");
  }

  /**
   * The client sends only parameters that its own release knows. The refusal may be explained
   * already.
   */
  private static boolean lacksParameter(RefusedException refusal) {
    return refusal.detail().matches("(This node .*)?query parameter \\S+: unknown.*");
  }

  /** The same call, whose refusal is {@linkplain #explain explained}. */
  <T> CompletableFuture<T> explained(CompletableFuture<T> call) {
    return call.exceptionallyCompose(
        failure ->
            CompletableFuture.failedFuture(
                Calls.cause(failure) instanceof RefusedException refusal
                    ? explain(refusal)
                    : failure));
  }

  /**
   * Names the feature if an older node has refused its path or a parameter; returns any other
   * refusal as it is.
   */
  RefusedException explain(RefusedException refusal) {
    String detail =
        lacksParameter(refusal)
            ? "is too old for this call; upgrade it (" + refusal.detail() + ")"
            : advice;
    return isMissing(refusal)
        ? new RefusedException(
            refusal.status(), refusal.type(), "This node " + detail, refusal.node().orElse(null))
        : refusal;
  }
}
