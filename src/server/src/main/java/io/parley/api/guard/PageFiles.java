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

  private static final String CUSTOMER = FOLDER + "customer.html";

  private static final Set<String> START = Set.of("", "/", "/index.html");
  private static final Set<String> READS = Set.of("GET", "HEAD");

  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; base-uri 'none';"
          + " frame-src 'self'; form-action 'none'; frame-ancestors %s; connect-src 'self'";

  private PageFiles() {}

  /**
   * The content security policy: the page runs only its own scripts, and calls only this server and
   * the given ones. Only the customer's page can be framed, because it changes nothing. The staff's
   * page frames it as a preview.
   */
  static String policy(HttpServletRequest request, List<String> others, List<String> embedders) {
    String ancestors =
        RequestChecks.path(request).equals(CUSTOMER)
            ? ("'self' " + String.join(" ", embedders)).strip()
            : "'none'";
    String policy = POLICY.formatted(ancestors);
    return others.isEmpty() ? policy : policy + " " + String.join(" ", others);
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
