package io.parley.api.response;

import io.parley.api.problem.Problem;
import io.parley.api.problem.ServletProblems;
import io.parley.api.route.RequestContext;
import io.parley.api.route.Route;
import io.parley.api.route.SplitRisk;
import io.parley.api.session.SessionResponse;
import io.parley.api.session.Sessions;
import io.parley.node.NodeStatus;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;

/**
 * Sends the {@link PendingResponse}s of calls that have returned, and releases their {@link
 * PageBudget}. This includes calls that resumed after their body arrived, so the filter runs after
 * the guard. {@code web.xml} configures both.
 */
public class PendingResponses extends HttpFilter {
  private static final long serialVersionUID = 1;

  @Inject private transient Sessions sessions;
  @Inject private transient NodeStatus node;

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    RequestContext context = RequestContext.of(request);
    // A caller without a login must not learn the nodes' names or how much they have written.
    boolean isPublic = context.route().is(Route.Trait.PUBLIC);
    HttpServletResponse answer =
        isPublic ? response : new SessionResponse(context.route(), response, sessions);
    Optional<Problem> problem = isPublic ? Optional.empty() : sessions.problem(request, context);
    if (problem.isPresent()) {
      ServletProblems.send(answer, problem.get(), request.getRequestURI());
      return;
    }
    // This precedes the call, so that a request for a confirmation has the warning too.
    context
        .route()
        .splitRisk()
        .flatMap(risk -> risk.warning(node.peers()))
        .ifPresent(one -> answer.setHeader(SplitRisk.HEADER, one.code() + ": " + one.message()));
    try {
      chain.doFilter(request, answer);
    } finally {
      context.returned();
    }
    context.respond(request, answer);
  }
}
