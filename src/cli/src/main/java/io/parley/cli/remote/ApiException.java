package io.parley.cli.remote;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Http;
import io.parley.text.internal.LongUrls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import javax.net.ssl.SSLException;

/** A call got an error response, or none. */
public final class ApiException extends CommandException {
  /** 0 without a response. */
  public final int status;

  /** The problem document; may be empty. */
  public final transient Fields problem;

  /** Zero if the response names no time. */
  public final Duration retryAfter;

  /** Whether the same call may succeed later, so that {@link Api#retrying} repeats it. */
  final boolean temporary;

  ApiException(URI node, IOException cause) {
    super(Exit.UNAVAILABLE, node + ": " + describe(cause), cause);
    status = 0;
    problem = Fields.of();
    retryAfter = Duration.ZERO;
    temporary = !(cause instanceof SSLException);
  }

  ApiException(HttpResponse<?> response, Fields problem) {
    super(exitOf(response, problem), describe(response, problem));
    this.status = response.statusCode();
    this.problem = problem;
    // A server that is starting responds 404 itself, without a problem document.
    temporary =
        Http.TEMPORARY.contains(status)
            || is("unconfirmed")
            || (status == 404 && !problem.has("type"));
    retryAfter =
        Duration.ofSeconds(
            response
                .headers()
                .firstValue("Retry-After")
                .filter(seconds -> seconds.matches("[0-9]{1,6}"))
                .map(Long::parseLong)
                .orElse(0L));
  }

  /** Whether the problem has this type, such as {@code unknown-name}. */
  public boolean is(String type) {
    return problem.text("type").equals("urn:parley:problem:" + type);
  }

  private static Exit exitOf(HttpResponse<?> response, Fields problem) {
    int status = response.statusCode();
    // Without a problem document, the status is not from Parley, but perhaps from a proxy.
    return switch (problem.has("type") ? status : 0) {
      case 400, 413, 415 -> Exit.USAGE;
      case 404, 409, 410, 412, 507 -> Exit.REFUSED;
      case 422 -> Exit.FAILED;
      default ->
          LongUrls.explain(status, response.uri()).isPresent() ? Exit.USAGE : Exit.UNAVAILABLE;
    };
  }

  private static String describe(IOException cause) {
    return cause instanceof ConnectException
        ? "cannot connect (is the node running? Check --url or PARLEY_URL)"
        : reason(cause) + Http.hint(cause);
  }

  private static String describe(HttpResponse<?> response, Fields problem) {
    int status = response.statusCode();
    if (status == 401 && response.request().headers().firstValue("Authorization").isEmpty()) {
      return "the node needs a login: give --user or --token-file, or set PARLEY_USER";
    }
    if (problem.has("omission")) {
      return problem.text("omission") + " To accept a partial result, add --partial";
    }
    String hint = Http.hint(status, response.headers().firstValue("Location").orElse(null));
    if (problem.text("detail").contains("disk is full")) {
      hint = " (free some space there, and repeat the command)";
    }
    return (problem.has("detail")
            ? problem.text("detail")
            : LongUrls.explain(status, response.uri()).orElse(response.uri() + ": HTTP " + status))
        + hint;
  }
}
