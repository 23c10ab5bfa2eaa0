package io.parley.api.batch;

import io.parley.api.http.JsonFields;
import io.parley.api.http.Lines;
import io.parley.api.problem.LocatedException;
import io.parley.api.problem.Problems;
import io.parley.api.problem.RequestException;
import io.parley.api.route.ParleyHeader;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps wrong results from the Java client of 1.2.0, which puts the calls of several threads into
 * one batch without saying {@code atomic=false}. Such a batch is atomic like any other. Only its
 * refusals differ, so it does no harm to take another caller for that client.
 */
@NullMarked
final class SharedRequest {
  private SharedRequest() {}

  /** Whether a batch without {@code atomic} may be that client's, which always names an origin. */
  static boolean is(HttpServletRequest request) {
    String target = request.getHeader(ParleyHeader.TARGET.label());
    return target != null && target.contains("~");
  }

  /**
   * Turns the refusal of one line into a 400. The client would give any other status to all its
   * callers, as if their own conditions had failed. After a 400 it sends the lines in halves, until
   * the refused one is alone.
   */
  static <T> CompletionStage<T> askingToSplit(CompletionStage<T> written) {
    return written.exceptionally(
        failure -> {
          Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
          if (cause instanceof LocatedException) {
            throw RequestException.invalid(
                "Nothing was written. Say atomic=true or atomic=false, or upgrade the Java client. The refusal is of "
                    + Problems.of(cause).detail());
          }
          throw new CompletionException(cause);
        });
  }

  /** The client would fail only after the reset, and a job that bills its amount would lose it. */
  static void refuseResets(List<Lines.Line> lines) {
    for (Lines.Line line : lines) {
      if (isReset(line)) {
        throw RequestException.invalid(
            line.place()
                + ": a reset reports no amount, which the Java client of 1.2.0 expects. Nothing was written. Upgrade the client, or say atomic=true. To bill an amount, subtract it with a floor");
      }
    }
  }

  private static boolean isReset(Lines.Line line) {
    try {
      return JsonFields.ofLine(line.json(), "json").text("op", "").orElse("").startsWith("reset");
    } catch (RequestException malformed) {
      // Reading the batch reports this with the line's number.
      return false;
    }
  }
}
