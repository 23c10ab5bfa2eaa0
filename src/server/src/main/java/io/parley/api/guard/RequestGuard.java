package io.parley.api.guard;

import io.parley.access.Caller;
import io.parley.api.body.BodyBuffers;
import io.parley.api.body.BufferedBody;
import io.parley.api.body.BufferedRequest;
import io.parley.api.http.Framing;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.Problems;
import io.parley.api.problem.ServletProblems;
import io.parley.api.route.RequestContext;
import io.parley.api.route.Route;
import io.parley.api.server.AnsweredListener;
import io.parley.api.server.PayaraConnections;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.AccessSettings;
import io.parley.node.config.Settings;
import io.parley.node.error.ParleyException;
import io.parley.node.monitor.ReplicaLag;
import jakarta.inject.Inject;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * The single entry point of the application. Refuses unauthorised calls and malformed request lines
 * or headers before JAX-RS reads them, because servers handle those differently. It is the first
 * filter in {@code web.xml}.
 */
public class RequestGuard extends HttpFilter {
  private static final long serialVersionUID = 1;

  /** One check. It returns why the request is refused, or nothing to go on. */
  private interface Step {
    Optional<Problem> check(HttpServletRequest request) throws IOException;
  }

  /** A preflight request has no credentials, and passes only these steps. */
  private static final List<Step> SYNTAX = List.of(Framing::problem, RequestChecks::target);

  @Inject private transient SlowReaders readers;

  @Inject private transient PayaraConnections connections;

  @Inject private transient AccessControl access;

  @Inject private transient SiteLogin sites;
  @Inject private transient BodyBuffers bodies;

  @Inject private transient Service<Settings> settings;
  @Inject private transient NodeStatus node;

  /** Who may call. These steps come first, so that a stranger learns nothing from the others. */
  private transient List<Step> accessSteps = List.of();

  /** Whether the request is valid, and the node has room for it. */
  private transient List<Step> requestSteps = List.of();

  @Override
  public void init() {
    accessSteps =
        List.of(
            request -> firstProblem(SYNTAX, request),
            access::host,
            access::encryption,
            access::caller);
    requestSteps =
        List.of(
            RequestChecks::accept,
            RequestChecks::repeatedHeaders,
            RequestChecks::bodyOfRead,
            RequestChecks::conditions,
            RequestChecks::contentType,
            RequestChecks::contentCoding,
            request -> RequestChecks.foreignPage(request, access.playground()),
            bodies::problem,
            bodies::crowd,
            readers::crowd);
    connections.start();
    sites.start();
  }

  @Override
  public void destroy() {
    sites.stop();
    connections.stop();
  }

  @Override
  protected void doFilter(HttpServletRequest sent, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    HttpServletRequest request = EscapedRequest.of(sent);
    RequestContext context =
        new RequestContext(request.getMethod(), request.getContextPath(), request.getRequestURI());
    context.attach(request);
    List<String> playground = access.playground();
    SecurityHeaders.set(response, request, playground, embedders());
    if (Framing.isLast(request)) {
      response.setHeader("Connection", "close");
    }
    // welcomes() sets the CORS headers for every call from a playground's page. If the call is a
    // preflight request, answered() also writes the whole response.
    if (Playground.welcomes(playground, request, response)
        && firstProblem(SYNTAX, request).isEmpty()
        && Playground.answered(request, response)) {
      return;
    }
    try {
      Optional<Problem> problem = firstProblem(accessSteps, request);
      connections.called(request, context.isLoggedIn());
      if (problem.isEmpty()) {
        problem = firstProblem(requestSteps, request);
      }
      if (problem.isPresent()) {
        access.refused(request, problem.get());
        if (bodies.holdThreads(request)) {
          response.setHeader("Connection", "close");
        }
        ServletProblems.send(
            readers.watched(response, "", () -> true, () -> {}),
            unlessBehind(request, problem.get()),
            request.getRequestURI());
      } else {
        admit(request, response, chain, context);
      }
    } finally {
      // The context of a suspended request is ended by a listener, once the response is complete.
      if (!request.isAsyncStarted() || !context.isSuspended()) {
        context.end();
      }
    }
    bodies.passOver(request, response);
  }

  /**
   * Turns the refusal of a bearer token into a 503 while this node is starting and far behind. The
   * token's record or its issuer may not have arrived yet, and a client would give up after a 401.
   */
  private Problem unlessBehind(HttpServletRequest request, Problem problem) {
    return problem.status() == HttpServletResponse.SC_UNAUTHORIZED
            && String.valueOf(request.getHeader("Authorization"))
                .regionMatches(true, 0, "Bearer ", 0, 7)
            && node.lag().filter(ReplicaLag::starting).isPresent()
        ? Problem.of(
            ProblemKind.REPLICATION,
            problem.detail()
                + " (this node is far behind its peers; try again later, or ask another node)")
        : problem;
  }

  private List<String> embedders() {
    try {
      return settings.get().get(AccessSettings.EMBED);
    } catch (ParleyException e) {
      // The node has not started, or is stopping.
      return List.of();
    }
  }

  private static Optional<Problem> firstProblem(List<Step> steps, HttpServletRequest request)
      throws IOException {
    try {
      for (Step step : steps) {
        Optional<Problem> problem = step.check(request);
        if (problem.isPresent()) {
          return problem;
        }
      }
      return Optional.empty();
    } catch (ParleyException e) {
      return Optional.of(Problems.of(e));
    }
  }

  private void admit(
      HttpServletRequest request,
      HttpServletResponse response,
      FilterChain chain,
      RequestContext context)
      throws IOException, ServletException {
    Caller caller = context.caller();
    // EventStreams closes a stream cleanly when its login is no longer valid.
    boolean isStream = context.route().is(Route.Trait.EVENT_STREAM);
    BooleanSupplier loginValid = isStream ? () -> true : caller::isCurrent;
    if (isStream) {
      // A proxy that caches, compresses or buffers a stream holds its events back.
      response.setHeader("Cache-Control", "no-cache, no-transform");
      response.setHeader("X-Accel-Buffering", "no");
    }
    if (request.getMethod().equals("OPTIONS")) {
      answerHandshake(request, response, caller);
    }
    Optional<IntConsumer> audit = access.audited(request);
    HttpServletResponse watched =
        readers.watched(response, caller.name(), loginValid, context::cutOff);
    bodies.decompress(request, context);
    Optional<BufferedBody> arriving = bodies.of(request);
    try {
      if (arriving.isPresent()) {
        // Give up the thread while the body arrives. The server then dispatches the call again.
        BufferedBody body = arriving.get();
        HttpServletRequest admitted =
            new CallerRequest(new BufferedRequest(request, body), context, bytes -> {});
        AsyncContext async = request.startAsync(admitted, watched);
        async.addListener(new AnsweredListener(context::end));
        context.suspend();
        body.await(async);
      } else {
        chain.doFilter(new CallerRequest(request, context, bodies.blocking(context)), watched);
      }
    } finally {
      context.bodyRead();
      audit.ifPresent(auditor -> audit(auditor, request, response));
    }
  }

  private void answerHandshake(
      HttpServletRequest request, HttpServletResponse response, Caller caller) {
    String sender = request.getHeader(Webhooks.REQUEST_ORIGIN);
    if (sender != null) {
      int rate = settings.get().get(AccessSettings.USER_RATE);
      Webhooks.consent(RequestChecks.path(request), sender, caller, rate)
          .forEach(response::setHeader);
    }
  }

  /**
   * Audits the status. An asynchronous call has one only once it is answered, which may have
   * happened already.
   */
  private static void audit(
      IntConsumer audit, HttpServletRequest request, HttpServletResponse response) {
    Runnable answered = () -> audit.accept(response.getStatus());
    if (request.isAsyncStarted()) {
      try {
        request.getAsyncContext().addListener(new AnsweredListener(answered));
        return;
      } catch (IllegalStateException e) {
        // Answered between these two lines.
      }
    }
    answered.run();
  }
}
