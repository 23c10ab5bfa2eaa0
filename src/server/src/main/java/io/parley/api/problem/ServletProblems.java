package io.parley.api.problem;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Sends problems outside JAX-RS. */
public final class ServletProblems {
  private ServletProblems() {}

  public static void send(HttpServletResponse response, Problem problem, String instance)
      throws IOException {
    byte[] body = problem.body(instance);
    response.setStatus(problem.status());
    response.setContentType(Problem.MEDIA_TYPE);
    problem.headers().forEach(response::setHeader);
    if (problem.retryAfter()) {
      response.setHeader("Retry-After", Problem.RETRY_AFTER);
    }
    response.setContentLength(body.length);
    response.getOutputStream().write(body);
  }
}
