package io.parley.api.guard;

import io.parley.api.http.Paths;
import io.parley.api.http.RequestBody;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.Problems;
import io.parley.node.NodeStatus;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** Maps every exception to a problem. Redirects and other non-errors pass unchanged. */
@Provider
public class ProblemMapper implements ExceptionMapper<Throwable> {

  @Inject private NodeStatus node;
  @Context private UriInfo uri;

  @Context private HttpServletRequest request;

  @Override
  public Response toResponse(Throwable failure) {
    RequestBody.refused(request);
    if (failure instanceof WebApplicationException http) {
      Response response = http.getResponse();
      return response.getStatus() < 400 ? response : withHeaders(response, failure);
    }
    if (failure instanceof IllegalArgumentException && uri.getMatchedResources().isEmpty()) {
      // No resource has run: the server's router could not parse a header, such as "a/b;q=x".
      return Problem.of(ProblemKind.INVALID_REQUEST, String.valueOf(failure.getMessage()))
          .response(Paths.of(uri));
    }
    Problem problem = Problems.of(failure);
    return node.lag().map(problem::at).orElse(problem).response(Paths.of(uri));
  }

  /** Builds the problem and keeps the server's headers, such as Allow. */
  private Response withHeaders(Response answered, Throwable failure) {
    Response.ResponseBuilder problem = Problems.of(failure).builder(Paths.of(uri));
    answered
        .getHeaders()
        .forEach(
            (name, values) -> {
              if (!name.equalsIgnoreCase(HttpHeaders.CONTENT_TYPE)
                  && !name.equalsIgnoreCase(HttpHeaders.CONTENT_LENGTH)
                  && !name.equalsIgnoreCase(HttpHeaders.ALLOW)
                  && !name.equalsIgnoreCase(HttpHeaders.RETRY_AFTER)) {
                values.forEach(value -> problem.header(name, value));
              }
            });
    if (answered.getHeaders().containsKey(HttpHeaders.ALLOW)) {
      problem.header(HttpHeaders.ALLOW, String.join(", ", Problems.allowed(answered)));
    }
    return problem.build();
  }
}
