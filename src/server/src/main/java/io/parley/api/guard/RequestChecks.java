package io.parley.api.guard;

import io.parley.api.http.AcceptHeader;
import io.parley.api.http.ContentCodings;
import io.parley.api.http.Framing;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Paths;
import io.parley.api.http.PercentEncoding;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.route.RequestContext;
import io.parley.api.route.Route;
import io.parley.api.text.Quoted;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The guard's steps that need only the request line and the headers. */
final class RequestChecks {
  private static final Pattern ORIGIN = Pattern.compile("^https?://");
  private static final List<String> CONDITIONS = List.of("If-Match", "If-None-Match");

  /** Headers that are ambiguous if repeated. */
  private static final List<String> ONCE = List.of("Host", "Origin");

  private RequestChecks() {}

  /** Refuses a path or query that is malformed, or that servers would interpret differently. */
  static Optional<Problem> target(HttpServletRequest request) {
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
              + ", want no segment that is . or .., because some servers remove it. Put %1B before such a name, and write its slashes as %252F");
    }
    String query = request.getQueryString();
    return query == null || PercentEncoding.wellFormedQuery(query)
        ? Optional.empty()
        : invalid("query: got " + Quoted.of(query) + ", want percent-encoded UTF-8");
  }

  /** Parses {@code Accept} into the request's context. */
  static Optional<Problem> accept(HttpServletRequest request) {
    List<String> lines = all(request, HttpHeaders.ACCEPT);
    Optional<AcceptHeader> accept = AcceptHeader.parse(lines);
    accept.ifPresent(RequestContext.of(request)::setAccept);
    return accept.isPresent()
        ? Optional.empty()
        : invalid(
            "Accept: got %s, want media ranges, such as application/json"
                .formatted(Quoted.of(String.join(", ", lines))));
  }

  static Optional<Problem> repeatedHeaders(HttpServletRequest request) {
    for (String header : ONCE) {
      int times = all(request, header).size();
      if (times > 1) {
        return invalid("%s: got %d of them, want one".formatted(header, times));
      }
    }
    return Optional.empty();
  }

  static Optional<Problem> bodyOfRead(HttpServletRequest request) {
    return Framing.isRead(request) && Framing.hasBody(request)
        ? invalid(
            "body: got one with %s, want none: the path and the query say what is read"
                .formatted(request.getMethod()))
        : Optional.empty();
  }

  /** Refuses a condition on a write whose route would ignore it and write anyway. */
  static Optional<Problem> conditions(HttpServletRequest request) {
    for (String condition : CONDITIONS) {
      if (request.getHeader(condition) != null
          && !Framing.isRead(request)
          && !RequestContext.of(request).route().is(Route.Trait.CONDITIONAL)) {
        return invalid(
            "%s: got %s, want this header only on reads, and on writes of a register, a set's member or a map's entry"
                .formatted(condition, Quoted.of(request.getHeader(condition))));
      }
    }
    return Optional.empty();
  }

  static Optional<Problem> contentType(HttpServletRequest request) {
    List<String> contentTypes = all(request, HttpHeaders.CONTENT_TYPE);
    if (contentTypes.size() > 1
        || (contentTypes.size() == 1 && !MediaTypes.valid(contentTypes.get(0).strip()))) {
      return Optional.of(
          Problem.of(
              ProblemKind.UNSUPPORTED_MEDIA_TYPE,
              "Content-Type: got "
                  + Quoted.of(String.join(", ", contentTypes))
                  + ", want one media type, such as application/json"));
    }
    return Optional.empty();
  }

  static Optional<Problem> contentCoding(HttpServletRequest request) {
    return Framing.isRead(request)
        ? Optional.empty()
        : ContentCodings.problem(
            all(request, ContentCodings.HEADER),
            RequestContext.of(request).route().is(Route.Trait.GZIP_BODY));
  }

  /**
   * Refuses writes from a page of another site. A browser sends the page's origin with every
   * request that is not a plain read.
   */
  static Optional<Problem> foreignPage(HttpServletRequest request, List<String> playground) {
    String origin = request.getHeader("Origin");
    if (origin == null
        || Framing.isRead(request)
        || playground.contains(origin)
        || Webhooks.isDelivery(path(request), origin)) {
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
                    + ", want none, or the same host as in Host. Pages of other sites may not write here, and a proxy must pass Host on unchanged"));
  }

  /** The path within the application, as it was sent. */
  static String path(HttpServletRequest request) {
    String uri = request.getRequestURI();
    return uri.startsWith(request.getContextPath())
        ? uri.substring(request.getContextPath().length())
        : "";
  }

  private static List<String> all(HttpServletRequest request, String header) {
    return Collections.list(request.getHeaders(header));
  }

  private static Optional<Problem> invalid(String detail) {
    return Optional.of(Problem.of(ProblemKind.INVALID_REQUEST, detail));
  }
}
