package io.parley.api.guard;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;

/**
 * Lets the pages of a playground cluster call its other nodes from a browser (Fetch Standard,
 * section 3.3, "CORS protocol"). The pages send credentials as usual; the browser adds none.
 */
final class Playground {
  private static final String ORIGIN = "Origin";

  private Playground() {}

  /**
   * Returns whether the call comes from one of these pages. If so, lets the page read the response.
   *
   * @param pages addresses without a path
   */
  static boolean welcomes(
      List<String> pages, HttpServletRequest request, HttpServletResponse response) {
    String origin = request.getHeader(ORIGIN);
    if (origin == null || !pages.contains(origin)) {
      return false;
    }
    response.setHeader("Access-Control-Allow-Origin", origin);
    response.setHeader("Access-Control-Expose-Headers", "Parley-Timestamp");
    response.addHeader("Vary", ORIGIN);
    return true;
  }

  /** Answers a preflight request. Returns false for any other request. */
  static boolean answered(HttpServletRequest request, HttpServletResponse response) {
    if (!request.getMethod().equals("OPTIONS")
        || request.getHeader("Access-Control-Request-Method") == null) {
      return false;
    }
    response.setHeader("Access-Control-Allow-Methods", "GET, POST, PUT, PATCH, DELETE");
    response.setHeader(
        "Access-Control-Allow-Headers", "Authorization, Content-Type, Idempotency-Key");
    response.setHeader("Access-Control-Max-Age", "600");
    response.setStatus(HttpServletResponse.SC_NO_CONTENT);
    return true;
  }
}
