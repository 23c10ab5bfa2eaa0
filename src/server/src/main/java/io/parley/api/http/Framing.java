package io.parley.api.http;

import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.text.Quoted;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Where a request's body ends (RFC 9112, section 6.3). A proxy and this server must agree on that.
 * So an ambiguous request is refused, and its connection is closed.
 */
public final class Framing {
  private static final String CODINGS = "Transfer-Encoding";
  private static final String LENGTH = "Content-Length";
  private static final String UPGRADE = "Upgrade";
  private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  private Framing() {}

  /**
   * Whether the request's input stream never ends, even without a body. This happens on Payara when
   * a client offers another protocol. Payara then closes the connection after the response. Java's
   * own client offers HTTP/2 on each new connection.
   */
  public static boolean isEndless(HttpServletRequest request) {
    return Payara.IS_SERVER && request.getHeader(UPGRADE) != null;
  }

  /**
   * Whether the headers announce a body, even an empty chunked one. In HTTP/2 a write may have a
   * body without announcing it (RFC 9113, section 8.1).
   */
  public static boolean hasBody(HttpServletRequest request) {
    long length = request.getContentLengthLong();
    return length > 0
        || request.getHeader(CODINGS) != null
        || (length < 0 && isHttp2(request) && !isRead(request));
  }

  /** Whether the method only reads, so that no body is read for it. */
  public static boolean isRead(HttpServletRequest request) {
    return READS.contains(request.getMethod());
  }

  /** Whether the request came by HTTP/2, where servers take its scheme and length on trust. */
  public static boolean isHttp2(HttpServletRequest request) {
    return "HTTP/2.0".equals(request.getProtocol());
  }

  /**
   * Whether this must be the last request on its connection. Servers read some invalid chunk sizes
   * as 0 and the rest as another request, while a proxy may see a body.
   */
  public static boolean isLast(HttpServletRequest request) {
    return request.getHeader(CODINGS) != null || isEndless(request);
  }

  public static Optional<Problem> problem(HttpServletRequest request) {
    List<String> codings = Collections.list(request.getHeaders(CODINGS));
    List<String> lengths = Collections.list(request.getHeaders(LENGTH));
    if (lengths.size() > 1 || (lengths.size() == 1 && !NUMBER.matcher(lengths.get(0)).matches())) {
      return malformed(
          "%s: got %s, want one number".formatted(LENGTH, Quoted.of(String.join(", ", lengths))));
    }
    if (codings.isEmpty()) {
      return Optional.empty();
    }
    String got = "%s: got %s, want ".formatted(CODINGS, Quoted.of(String.join(", ", codings)));
    if (request.getProtocol().equals("HTTP/1.0")) {
      return malformed(got + "none in HTTP/1.0");
    }
    if (!lengths.isEmpty()) {
      return malformed(got + "it, or a " + LENGTH + ", not both");
    }
    if (isEndless(request)) {
      return malformed(
          "%s: got %s with a body in chunks, which this server cannot read; want HTTP/1.1 alone, or a %s"
              .formatted(UPGRADE, Quoted.of(request.getHeader(UPGRADE)), LENGTH));
    }
    return switch (TransferCodings.of(codings)) {
      case UNDERSTOOD -> Optional.empty();
      case MALFORMED -> malformed(got + "chunked, once and at the end");
      case UNKNOWN ->
          Optional.of(
              closing(
                  Problem.of(ProblemKind.UNKNOWN_TRANSFER_CODING, got + "chunked and no other")));
    };
  }

  private static Optional<Problem> malformed(String detail) {
    return Optional.of(closing(Problem.of(ProblemKind.INVALID_REQUEST, detail)));
  }

  private static Problem closing(Problem problem) {
    return problem.with("Connection", "close");
  }
}
