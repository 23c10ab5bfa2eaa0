package io.parley.app.sink.webhook;

import io.parley.outbound.HttpCalls.Response;
import java.util.Set;

/**
 * What a webhook's response says about the entries of one request: that they were accepted, that
 * one was refused for its content, or that the receiver has failed.
 *
 * @param taken the positions of the entries that have arrived although others have not
 * @param detail continues the sentence that names the status. Only that of a refusal may quote the
 *     receiver, because the error of an outage outlives erasures
 */
record Receipt(Verdict verdict, Set<Integer> taken, String detail) {
  static final Receipt ACCEPTED = new Receipt(Verdict.ACCEPTED, Set.of(), "");

  /**
   * The statuses that blame a request's content, so that other entries may succeed. Any other
   * failure, such as 401 or 503, would hit every entry alike, and is an outage.
   */
  private static final Set<Integer> REFUSALS = Set.of(400, 409, 413, 422);

  enum Verdict {
    ACCEPTED,
    REFUSED,
    FAILED
  }

  /** The receipt of a receiver that speaks only through its status. */
  static Receipt of(Response response) {
    if (response.status() / 100 == 2) {
      return ACCEPTED;
    }
    return REFUSALS.contains(response.status())
        ? new Receipt(Verdict.REFUSED, Set.of(), response.text())
        : failed("");
  }

  static Receipt failed(String detail) {
    return new Receipt(Verdict.FAILED, Set.of(), detail);
  }
}
