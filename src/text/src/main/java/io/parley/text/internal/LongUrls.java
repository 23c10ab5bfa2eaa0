package io.parley.text.internal;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Explains why a server or a proxy has refused a request before Parley could see it. */
public final class LongUrls {
  /** The smallest usual limit is 8 KiB, and the headers take some of it. */
  private static final int ALWAYS_FITS = 6000;

  private LongUrls() {}

  /** For a response without a problem document. Empty unless the length is the likely cause. */
  public static Optional<String> explain(int status, URI url) {
    int bytes = url.toASCIIString().length();
    return bytes > ALWAYS_FITS && List.of(400, 414, 431).contains(status)
        ? Optional.of(
            "the URL has %s bytes, which is too long. With its headers, a request may have 16 KiB on Parley's WildFly, and 8 KiB on Payara and many proxies. Shorten the filter"
                .formatted(bytes))
        : Optional.empty();
  }
}
