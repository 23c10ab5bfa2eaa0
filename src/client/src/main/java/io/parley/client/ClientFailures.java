package io.parley.client;

import io.parley.client.internal.http.Failures;
import io.parley.client.internal.json.JsonObject;
import java.net.URI;

/** The exceptions that the client's calls fail with. */
final class ClientFailures implements Failures {

  @Override
  public RefusedException refusal(int status, JsonObject problem, URI node, String nodeId) {
    String why = problem.has("detail") ? "detail" : "title";
    return new RefusedException(
            status,
            // RFC 9457, section 3.1: each may be left out.
            problem.has("type") ? problem.text("type") : "about:blank",
            problem.has(why) ? problem.text(why) : "status " + status,
            node,
            nodeId)
        .typed(problem);
  }

  @Override
  public RefusedException copy(RefusedException refusal) {
    return refusal.copy();
  }
}
