package io.parley.api.guard;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Set;

/**
 * The static files of the web page. They ship with the release and reveal nothing about this node,
 * so they need no login. The page asks for credentials, and the API checks them.
 */
final class PageFiles {
  /** Relative to the context path. */
  private static final String FOLDER = "/page/";

  private static final Set<String> START = Set.of("", "/", "/index.html");
  private static final Set<String> READS = Set.of("GET", "HEAD");

  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; base-uri 'none';"
          + " form-action 'none'; frame-ancestors 'none'; connect-src 'self'";

  private PageFiles() {}

  /**
   * The content security policy: the page runs only its own scripts, and calls only this server and
   * the given ones.
   */
  static String policy(List<String> others) {
    return others.isEmpty() ? POLICY : POLICY + " " + String.join(" ", others);
  }

  /** Whether the request reads one of these files and has no body. */
  static boolean isOne(HttpServletRequest request) {
    String path = request.getRequestURI().substring(request.getContextPath().length());
    return READS.contains(request.getMethod())
        && (START.contains(path) || path.startsWith(FOLDER))
        && request.getContentLengthLong() <= 0
        && request.getHeader("Transfer-Encoding") == null;
  }
}
