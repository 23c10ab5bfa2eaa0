package io.parley.api.guard;

import io.parley.api.route.RequestContext;
import io.parley.api.route.Route;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;

/** Headers that stop a browser from misusing a response. */
final class SecurityHeaders {
  private SecurityHeaders() {}

  /**
   * @param playground the other nodes that this node's page may call
   * @param embedders the origins that may frame the customer's page
   */
  static void set(
      HttpServletResponse response,
      HttpServletRequest request,
      List<String> playground,
      List<String> embedders) {
    boolean page = PageFiles.isOne(request);
    // A stored payload may be HTML. It must not run scripts, load anything or be framed.
    response.setHeader(
        "Content-Security-Policy",
        page
            ? PageFiles.policy(request, playground, embedders)
            : "sandbox; default-src 'none'; frame-ancestors 'none'");
    response.setHeader("X-Content-Type-Options", "nosniff");
    response.setHeader("Cross-Origin-Resource-Policy", "same-origin");
    response.setHeader("Referrer-Policy", "no-referrer");
    Route route = RequestContext.of(request).route();
    // Do not cache the page's files either. They have the same date in all releases, so a browser
    // would miss an upgrade.
    if (!request.getRequestURI().startsWith(request.getContextPath() + "/api/")
        || route.is(Route.Trait.CONFIDENTIAL)
        || route.is(Route.Trait.UNCACHED)) {
      response.setHeader("Cache-Control", "no-store");
    }
  }
}
