package io.parley.spring.internal.session;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.session.web.http.CookieSerializer;

/**
 * Carries a cursor in a cookie, so that a browser's next request sees what its last one has
 * written, at any instance. It must run before Spring Session's filter.
 */
public final class CursorFilter extends HttpFilter {
  private static final ThreadLocal<@Nullable Visit> CURRENT = new ThreadLocal<>();

  private final CookieSerializer cookie;

  public CursorFilter(CookieSerializer cookie) {
    this.cookie = cookie;
  }

  /** The request that this thread serves. */
  static Optional<Visit> current() {
    return Optional.ofNullable(CURRENT.get());
  }

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    Visit outer = CURRENT.get();
    CURRENT.set(new Visit(request, response));
    try {
      chain.doFilter(request, response);
    } finally {
      CURRENT.set(outer);
    }
  }

  /** For one thread. */
  final class Visit {
    private final HttpServletRequest request;
    private final HttpServletResponse response;
    private boolean waited;

    /** The ids that this request has used, by their keys. */
    final Map<String, String> ids = new HashMap<>();

    private Visit(HttpServletRequest request, HttpServletResponse response) {
      this.request = request;
      this.response = response;
    }

    /** The browser's cursor, but only once, so that a request never waits twice. */
    Optional<String> takeCursor() {
      Optional<String> cursor =
          waited ? Optional.empty() : cookie.readCookieValues(request).stream().findFirst();
      waited = true;
      return cursor;
    }

    void sendCursor(String cursor) {
      cookie.writeCookieValue(new CookieSerializer.CookieValue(request, response, cursor));
    }
  }
}
