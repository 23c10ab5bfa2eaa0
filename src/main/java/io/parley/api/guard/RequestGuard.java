package io.parley.api.guard;

import io.parley.access.Caller;
import io.parley.api.body.BlockingBody;
import io.parley.api.body.BodyBuffers;
import io.parley.api.body.BodyObserver;
import io.parley.api.body.BufferedBody;
import io.parley.api.body.BufferedRequest;
import io.parley.api.http.AcceptHeader;
import io.parley.api.http.ContentCodings;
import io.parley.api.http.Framing;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Paths;
import io.parley.api.http.PercentEncoding;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.ServletProblems;
import io.parley.api.server.AnsweredListener;
import io.parley.api.text.Quoted;
import jakarta.inject.Inject;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;

/**
 * The single entry point of the application. Refuses unauthorised calls and malformed request lines
 * or headers before JAX-RS reads them, because servers handle those differently. It is the first
 * filter in {@code web.xml}.
 */
public class RequestGuard extends HttpFilter {
  private static final long serialVersionUID = 1;

  private static final Pattern ORIGIN = Pattern.compile("^https?://");
  private static final String ACCEPT = "Accept";
  private static final List<String> STREAMS = List.of("/v1/log/events", "/v1/watch");
  private static final String CONTENT_TYPE = "Content-Type";

  /** Only register writes have a stamp to compare. */
  private static final Pattern CONDITIONAL = Pattern.compile(".*/v1/registers/[^/]+");

  private static final List<String> CONDITIONS = List.of("If-Match", "If-None-Match");

  /** Headers that are ambiguous if repeated. */
  private static final List<String> ONCE = List.of("Host", "Origin");

  @Inject private transient SlowReaders readers;

  @Inject private transient PayaraConnections connections;

  @Inject private transient AccessControl access;

  @Inject private transient BodyBuffers bodies;

  @Override
  public void init() {
    connections.start();
  }

  @Override
  public void destroy() {
    connections.stop();
  }

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    List<String> playground = access.playground();
    SecurityHeaders.set(response, request, playground);
    if (Framing.isLast(request)) {
      response.setHeader("Connection", "close");
    }
    boolean neighbour = Playground.welcomes(playground, request, response);
    if (neighbour
        && Framing.problem(request).or(() -> target(request)).isEmpty()
        && Playground.answered(request, response)) {
      return;
    }
    Optional<Problem> stranger =
        Framing.problem(request).or(() -> target(request)).or(() -> access.problem(request));
    connections.called(request);
    Optional<AcceptHeader> accept =
        stranger.isPresent() ? Optional.empty() : AcceptHeader.parse(all(request, ACCEPT));
    Optional<Problem> problem =
        stranger
            .or(() -> accept.isPresent() ? Optional.empty() : malformedAccept(request))
            .or(() -> headers(request, neighbour))
            .or(() -> bodies.problem(request));
    AnsweredListener answered = new AnsweredListener(AccessControl.leaving(request));
    answered.keep(request);
    try {
      if (problem.isEmpty()) {
        problem = bodies.crowd(request).or(() -> readers.crowd(request));
      }
      if (problem.isPresent()) {
        access.refused(request, problem.get());
        if (bodies.holdThreads(request)) {
          response.setHeader("Connection", "close");
        }
        ServletProblems.send(
            readers.watched(response, "", () -> true), problem.get(), request.getRequestURI());
      } else {
        accept.orElseThrow().keep(request::setAttribute);
        admit(request, response, chain, answered);
      }
    } finally {
      if (!request.isAsyncStarted() || !answered.isLater()) {
        answered.answered();
      }
    }
    bodies.passOver(request, response);
  }

  private void admit(
      HttpServletRequest request,
      HttpServletResponse response,
      FilterChain chain,
      AnsweredListener answered)
      throws IOException, ServletException {
    Caller caller = AccessControl.callerOf(request);
    // EventStreams closes a stream cleanly when its login is no longer valid.
    boolean isStream = STREAMS.stream().anyMatch(request.getRequestURI()::endsWith);
    BooleanSupplier welcome = isStream ? () -> true : caller::isCurrent;
    if (isStream) {
      // A proxy that caches, compresses or buffers a stream holds its events back.
      response.setHeader("Cache-Control", "no-cache, no-transform");
      response.setHeader("X-Accel-Buffering", "no");
    }
    Optional<IntConsumer> audit = access.audited(request);
    HttpServletRequest admitted = new WithoutHeader(request, ACCEPT);
    HttpServletResponse watched = readers.watched(response, caller.name(), welcome);
    Optional<BufferedBody> arriving = bodies.of(request);
    try {
      if (arriving.isPresent()) {
        BufferedBody body = arriving.get();
        admitted =
            new CallerRequest(
                new BufferedRequest(admitted, body), caller, answered, BodyObserver.NONE);
        AsyncContext context = request.startAsync(admitted, watched);
        context.addListener(answered);
        answered.later();
        body.await(context);
      } else {
        Optional<BlockingBody> body = bodies.blocking(request);
        BodyObserver observer = body.<BodyObserver>map(one -> one).orElse(BodyObserver.NONE);
        try {
          chain.doFilter(new CallerRequest(admitted, caller, answered, observer), watched);
        } finally {
          body.ifPresent(one -> answered.also(one::release));
          body.ifPresent(BlockingBody::end);
        }
      }
    } finally {
      audit.ifPresent(told -> audit(told, request, response));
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

  private static List<String> all(HttpServletRequest request, String header) {
    return Collections.list(request.getHeaders(header));
  }

  private static Optional<Problem> target(HttpServletRequest request) {
    String path = request.getRequestURI();
    if (path.indexOf(';') >= 0) {
      return invalid("path: got a ';', want it as %3B; paths have no parameters here");
    }
    if (!PercentEncoding.wellFormedPath(path)) {
      return invalid(
          "path: got "
              + Quoted.of(path)
              + ", want percent-encoded UTF-8, in which only A-Z a-z 0-9 and -._~!$&'()*+,=:@ stand"
              + " for themselves");
    }
    if (Paths.segments(path).isEmpty()) {
      return invalid(
          "path: got "
              + Quoted.of(path)
              + ", want no segment that is . or .., even when encoded: some servers remove it");
    }
    String query = request.getQueryString();
    return query == null || PercentEncoding.wellFormedQuery(query)
        ? Optional.empty()
        : invalid("query: got " + Quoted.of(query) + ", want percent-encoded UTF-8");
  }

  private static Optional<Problem> malformedAccept(HttpServletRequest request) {
    return invalid(
        "Accept: got "
            + Quoted.of(String.join(", ", all(request, ACCEPT)))
            + ", want media ranges, such as application/json");
  }

  private static Optional<Problem> headers(HttpServletRequest request, boolean neighbour) {
    for (String header : ONCE) {
      int times = all(request, header).size();
      if (times > 1) {
        return invalid("%s: got %d of them, want one".formatted(header, times));
      }
    }
    boolean read = Framing.isRead(request);
    if (read && Framing.hasBody(request)) {
      return invalid(
          "body: got one with %s, want none: the path and the query say what is read"
              .formatted(request.getMethod()));
    }
    if (!read) {
      for (String condition : CONDITIONS) {
        if (request.getHeader(condition) != null
            && !CONDITIONAL.matcher(request.getRequestURI()).matches()) {
          return invalid(
              "%s: got %s, want it at reads and at writes of registers alone"
                  .formatted(condition, Quoted.of(request.getHeader(condition))));
        }
      }
    }
    List<String> contentTypes = all(request, CONTENT_TYPE);
    if (contentTypes.size() > 1
        || (contentTypes.size() == 1 && !MediaTypes.valid(contentTypes.get(0).strip()))) {
      return Optional.of(
          Problem.of(
              ProblemKind.UNSUPPORTED_MEDIA_TYPE,
              "Content-Type: got "
                  + Quoted.of(String.join(", ", contentTypes))
                  + ", want one media type, such as application/json"));
    }
    return read
        ? Optional.empty()
        : ContentCodings.problem(all(request, ContentCodings.HEADER))
            .or(() -> neighbour ? Optional.empty() : foreignPage(request));
  }

  /**
   * Refuses writes from a page of another site. A browser sends the page's origin with every
   * request that is not a plain read.
   */
  private static Optional<Problem> foreignPage(HttpServletRequest request) {
    String origin = request.getHeader("Origin");
    if (origin == null) {
      return Optional.empty();
    }
    String host = ORIGIN.matcher(origin).replaceFirst("");
    return host.equalsIgnoreCase(request.getHeader("Host"))
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                ProblemKind.FORBIDDEN,
                "Origin: got "
                    + Quoted.of(origin)
                    + ", want none, or the host that is asked itself"));
  }

  private static Optional<Problem> invalid(String detail) {
    return Optional.of(Problem.of(ProblemKind.INVALID_REQUEST, detail));
  }
}
