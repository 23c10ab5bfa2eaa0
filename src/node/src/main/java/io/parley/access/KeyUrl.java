package io.parley.access;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.proc.SecurityContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;

/**
 * A key set (RFC 7517) at a URL, fetched whenever it is asked for. Nimbus's own source has no
 * deadline for a body, so one that drips would block all later fetches.
 *
 * @param timeout for connecting, for each read, and for the whole body
 */
record KeyUrl(URL url, Duration timeout) implements JWKSetSource<SecurityContext> {
  private static final int MAX_BYTES = 1 << 20;

  @Override
  public JWKSet getJWKSet(
      JWKSetCacheRefreshEvaluator refresh, long currentTime, SecurityContext context)
      throws KeySourceException {
    try {
      HttpURLConnection connection = (HttpURLConnection) url.openConnection();
      connection.setConnectTimeout((int) timeout.toMillis());
      connection.setReadTimeout((int) timeout.toMillis());
      try {
        return JWKSet.parse(body(connection.getInputStream()));
      } finally {
        connection.disconnect();
      }
    } catch (IOException | ParseException | RuntimeException e) {
      throw new KeySourceException("key set at " + url.getHost() + " cannot be read: " + e, e);
    }
  }

  private String body(InputStream in) throws IOException {
    long end = System.nanoTime() + timeout.toNanos();
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    byte[] part = new byte[8192];
    for (int read = in.read(part); read >= 0; read = in.read(part)) {
      body.write(part, 0, read);
      if (body.size() > MAX_BYTES || System.nanoTime() - end > 0) {
        throw new IOException(
            "got %d bytes and no end, want at most %d within %s"
                .formatted(body.size(), MAX_BYTES, timeout));
      }
    }
    return body.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {}
}
