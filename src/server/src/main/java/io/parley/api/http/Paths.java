package io.parley.api.http;

import io.parley.text.internal.PathNames;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Paths of requests and of stored resources. */
public final class Paths {
  /** The path of the API, relative to the context path. */
  public static final String BASE = "/api/v1";

  private Paths() {}

  /** The path of this request, as it was sent. */
  public static String of(UriInfo uri) {
    return uri.getRequestUri().getRawPath();
  }

  /** The address of the API as this request's client sees it, with a slash at the end. */
  public static String base(HttpServletRequest request) {
    StringBuffer url = request.getRequestURL();
    return url.substring(0, url.indexOf("/", url.indexOf("//") + 2))
        + request.getContextPath()
        + BASE
        + "/";
  }

  /** One segment, percent-encoded. */
  public static String encoded(String segment) {
    return PathNames.encoded(segment);
  }

  /** A path under the base of the API; each segment is percent-encoded. */
  public static URI under(URI base, String... segments) {
    StringBuilder path = new StringBuilder();
    for (String segment : segments) {
      path.append(path.isEmpty() ? "" : "/").append(encoded(segment));
    }
    return base.resolve(path.toString());
  }

  /**
   * The path with its percent-encoded names {@link PathNames escaped} where they need it, so that
   * nothing takes them for dot segments. A dot segment that is not encoded stays, and is refused.
   */
  public static String withEscapedNames(String path) {
    if (path.indexOf('%') < 0 || !PercentEncoding.wellFormedPath(path)) {
      return path;
    }
    return Stream.of(path.split("/", -1))
        .map(
            sent ->
                PercentEncoding.decoded(sent)
                    .filter(name -> !name.equals(sent) && PathNames.needsEscape(name))
                    .filter(name -> name.chars().noneMatch(Character::isISOControl))
                    .filter(name -> !sent.contains(";"))
                    .map(PathNames::segment)
                    .orElse(sent))
        .collect(Collectors.joining("/"));
  }

  /**
   * The decoded segments of a path, without empty ones. An encoded slash or backslash separates
   * segments too, because it does on some servers.
   *
   * @return empty if the path is malformed or has a dot segment, which servers resolve at different
   *     moments (RFC 3986, section 5.2.4)
   */
  public static Optional<List<String>> segments(String path) {
    Optional<String> decoded = PercentEncoding.decoded(path);
    if (decoded.isEmpty()) {
      return Optional.empty();
    }
    List<String> segments = new ArrayList<>();
    for (String segment : decoded.get().replace('\\', '/').split("/", -1)) {
      if (segment.equals(".") || segment.equals("..")) {
        return Optional.empty();
      }
      if (!segment.isEmpty()) {
        segments.add(segment);
      }
    }
    return Optional.of(segments);
  }
}
