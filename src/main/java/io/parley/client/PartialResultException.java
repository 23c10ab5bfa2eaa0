package io.parley.client;

import java.util.concurrent.CompletableFuture;

/**
 * Totals or a statement leave something out, such as entries that are rejected, in conflict or
 * expired, or lines that were erased. A retry does not help.
 *
 * @see ViewQuery#allowPartial
 * @see ViewStatement#allowPartial
 * @since 1.0.0
 */
public final class PartialResultException extends ParleyException {
  private static final long serialVersionUID = 1;

  /** Takes a message that says what is missing. */
  public PartialResultException(String message) {
    super(message, null);
  }

  /** Turns the node's refusal of an incomplete result into this exception. */
  static <T> CompletableFuture<T> ifIncomplete(CompletableFuture<T> call) {
    return call.exceptionallyCompose(
        failure ->
            CompletableFuture.failedFuture(
                Calls.cause(failure) instanceof RefusedException refusal
                        && refusal.type().equals("urn:parley:problem:incomplete")
                    ? new PartialResultException(
                        refusal
                            .detail()
                            .replace(
                                "repeat the request with ?partial=true", "call allowPartial()"))
                    : failure));
  }
}
