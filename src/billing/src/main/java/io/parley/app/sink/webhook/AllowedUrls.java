package io.parley.app.sink.webhook;

import java.net.URI;
import java.util.List;

/** The URL prefixes that a node's settings allow. */
public record AllowedUrls(List<URI> prefixes) {
  /**
   * Whether a URL lies under one of the prefixes. Hosts, ports and path segments are compared
   * whole, so {@code https://a.example/in} allows {@code /in/orders} there, but not {@code
   * /internal}.
   */
  public boolean allow(URI url) {
    return prefixes.stream()
        .anyMatch(
            prefix ->
                prefix.getScheme().equalsIgnoreCase(url.getScheme())
                    && prefix.getHost().equalsIgnoreCase(url.getHost())
                    && port(prefix) == port(url)
                    && folder(url).startsWith(folder(prefix)));
  }

  private static int port(URI url) {
    int standard = url.getScheme().equalsIgnoreCase("https") ? 443 : 80;
    return url.getPort() < 0 ? standard : url.getPort();
  }

  private static String folder(URI url) {
    return url.getRawPath().endsWith("/") ? url.getRawPath() : url.getRawPath() + "/";
  }
}
