package io.parley.api.http;

import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Paths of requests and of stored resources. */
public final class Paths {
  private Paths() {}

  /** The path of this request, as it was sent. */
  public static String of(UriInfo uri) {
    return uri.getRequestUri().getRawPath();
  }

  /** A path under the base of the API; each segment is percent-encoded. */
  public static URI under(URI base, String... segments) {
    StringBuilder path = new StringBuilder();
    for (String segment : segments) {
      path.append(path.isEmpty() ? "" : "/")
          .append(URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20"));
    }
    return base.resolve(path.toString());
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
