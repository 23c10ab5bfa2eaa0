package io.parley.client.internal.http;

import io.parley.client.RefusedException;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The result of one request to one node, which may be a read or a write: either a response or a
 * failure.
 *
 * @param calls has sent the request, and reads the refusal in its response
 * @param answer the response, or null if there was none
 * @param failure why there was no response, or null if there was one. A refusal here is final
 */
public record Attempt(
    Calls calls, @Nullable HttpResponse<byte[]> answer, @Nullable Throwable failure) {
  public @Nullable RefusedException refusal() {
    if (answer != null) {
      return calls.refusal(answer).orElse(null);
    }
    return failure != null && Calls.cause(failure) instanceof RefusedException refusal
        ? refusal
        : null;
  }

  /**
   * Whether the node lacks writes that the {@link SessionCursor} covers. A node uses the same
   * problem type for a cursor of the feed and for a view that is filling. Those do not count,
   * because they are no reason to reset the session.
   */
  public boolean isBehind() {
    RefusedException refusal = refusal();
    return refusal != null
        && refusal.type().equals(Calls.BEHIND)
        && !refusal.detail().startsWith("after:")
        && !refusal.detail().startsWith("view ");
  }

  public boolean isSuccess() {
    return answer != null && answer.statusCode() / 100 == 2 && !isFromServerOrProxy(answer);
  }

  /**
   * A starting Payara can respond with an empty 200, and a proxy with a page of its own. Neither
   * confirms a write. The value that a GET returns may well be empty or HTML.
   */
  private static boolean isFromServerOrProxy(HttpResponse<byte[]> response) {
    return response.statusCode() == 200
        && !response.request().method().equals("GET")
        && (response.body().length == 0
            || response.headers().firstValue("Content-Type").orElse("").startsWith("text/html"));
  }

  /** Whether the result is final, so that asking another node would not help. */
  public boolean isFinal() {
    RefusedException refusal = refusal();
    return isSuccess() || (refusal != null && (answer == null || !Calls.isTemporary(refusal)));
  }

  /** The answer or the refusal of a final result. */
  public CompletableFuture<HttpResponse<byte[]>> outcome() {
    RefusedException refusal = refusal();
    return refusal == null
        ? CompletableFuture.completedFuture(answer)
        : CompletableFuture.failedFuture(refusal);
  }

  /** Returns why this attempt has failed. */
  public @Nullable Throwable reason() {
    return answer == null ? failure : calls.failure(answer);
  }
}
