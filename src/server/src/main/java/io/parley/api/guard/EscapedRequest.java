package io.parley.api.guard;

import io.parley.api.http.Paths;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import org.jspecify.annotations.NullMarked;

/**
 * A request with a name such as {@code ..%2Fa} in its path. The route table and JAX-RS both see the
 * name escaped, so they cannot disagree about the resource.
 */
@NullMarked
final class EscapedRequest extends HttpServletRequestWrapper {
  private final String uri;

  private EscapedRequest(HttpServletRequest request, String uri) {
    super(request);
    this.uri = uri;
  }

  /** Leaves a request alone if the server has already resolved its path to another servlet. */
  static HttpServletRequest of(HttpServletRequest request) {
    String sent = request.getRequestURI();
    String escaped = Paths.withEscapedNames(sent);
    return escaped.equals(sent)
            || !sent.startsWith(request.getContextPath() + Paths.BASE + "/")
            || !Paths.BASE.equals(request.getServletPath())
        ? request
        : new EscapedRequest(request, escaped);
  }

  @Override
  public String getRequestURI() {
    return uri;
  }

  @Override
  public StringBuffer getRequestURL() {
    StringBuffer url = super.getRequestURL();
    return new StringBuffer(url.substring(0, url.indexOf("/", url.indexOf("//") + 2))).append(uri);
  }
}
