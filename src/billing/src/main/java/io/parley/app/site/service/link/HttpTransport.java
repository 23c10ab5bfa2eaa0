package io.parley.app.site.service.link;

import io.parley.app.site.LinkException;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.service.transfer.LinkSettings;
import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import io.parley.node.config.Settings;
import io.parley.outbound.HttpCalls;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Posts to headquarters over HTTPS. Thread-safe. */
public final class HttpTransport implements Transport, Closeable {
  /** Longer than a poll waits, and enough for a page on a slow line. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final int SLOWEST_BYTES_PER_SECOND = 10_000;
  private static final String PROBLEM = "urn:parley:problem:";

  private final URI url;
  private final HttpCalls calls;

  /**
   * @throws IllegalArgumentException if the file of authorities cannot be read
   */
  public HttpTransport(Settings settings, ThreadFactory threads) {
    this.url = settings.get(LinkSettings.URL).orElseThrow();
    this.calls =
        new HttpCalls(
            threads,
            settings.get(LinkSettings.AUTHORITIES).map(HttpTransport::trusting).orElse(null),
            LinkSettings.proxy(settings));
  }

  private static SSLContext trusting(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry(Integer.toString(store.size()), one);
      }
      if (store.size() == 0) {
        throw new IOException("it has none");
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "%s: got %s, want a file of certificates in PEM: %s"
              .formatted(LinkSettings.AUTHORITIES.name(), file, e),
          e);
    }
  }

  @Override
  public byte[] post(String route, Secret secret, byte[] body) {
    HttpCalls.Response response;
    try {
      response =
          calls.post(
              URI.create(url + "/api/v1/link/" + route),
              Map.of(
                  "Authorization",
                  Secret.SCHEME + " " + secret.text(),
                  "Content-Type",
                  Wire.MEDIA_TYPE),
              body,
              TIMEOUT.plusSeconds(body.length / SLOWEST_BYTES_PER_SECOND),
              Wire.MAX_BYTES);
    } catch (IOException | IllegalStateException e) {
      String hint = e instanceof SSLException ? ". See " + LinkSettings.AUTHORITIES.name() : "";
      throw new LinkException(
          LinkException.UNREACHABLE,
          "%s cannot be reached: %s%s"
              .formatted(url, Objects.toString(e.getMessage(), e.toString()), hint),
          e);
    }
    String type = response.header("Content-Type").orElse("");
    if (response.status() != 200 || !type.startsWith(Wire.MEDIA_TYPE)) {
      throw refusal(response, type);
    }
    if (!response.whole()) {
      throw new LinkException(LinkException.UNREACHABLE, "The response of " + url + " broke off");
    }
    return response.body();
  }

  private LinkException refusal(HttpCalls.Response response, String mediaType) {
    if (mediaType.startsWith("application/problem+json")) {
      try {
        Map<String, @Nullable Object> problem = DefinitionJson.parse(response.text());
        if (problem.get("type") instanceof String type && type.startsWith(PROBLEM)) {
          return new LinkException(
              type.substring(PROBLEM.length()), String.valueOf(problem.get("detail")));
        }
      } catch (InvalidInputException e) {
        // It is not from Parley.
      }
    }
    String hint =
        switch (response.status()) {
          case 401, 403 ->
              "Check the rules of any proxy on the way, and the path in " + LinkSettings.URL.name();
          case 413 -> "Let the proxy in front of headquarters accept larger bodies";
          case 502, 503, 504 -> "Its nodes may be down";
          default ->
              "Check that %s ends with the application's path, such as /parley"
                  .formatted(LinkSettings.URL.name());
        };
    return new LinkException(
        LinkException.UNREACHABLE,
        "%s responded with status %d, but not as Parley does. %s"
            .formatted(url, response.status(), hint));
  }

  /** Also aborts the requests that are under way. */
  @Override
  public void close() throws IOException {
    calls.close();
  }
}
