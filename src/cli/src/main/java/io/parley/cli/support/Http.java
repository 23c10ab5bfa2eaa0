package io.parley.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocketFactory;
import org.apache.commons.io.function.IOFunction;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends GET requests, and retries temporary failures. Thread-safe. Unlike {@code HttpClient}, a
 * {@link HttpURLConnection} also times out in the middle of a body.
 */
public final class Http {
  /** The statuses after which a request is repeated. */
  public static final Set<Integer> TEMPORARY = Set.of(429, 502, 503, 504);

  private static final int MAX_PROBLEM_BYTES = 8192;

  /** The login lacks a role or a right. */
  public static final class ForbiddenException extends CommandException {
    ForbiddenException(String message) {
      super(Exit.UNAVAILABLE, message);
    }
  }

  private final @Nullable String authorization;
  private final @Nullable SSLSocketFactory tls;
  private final int timeoutMillis;
  private final Duration retry;

  public Http(
      @Nullable String authorization,
      @Nullable SSLSocketFactory tls,
      Duration timeout,
      Duration retry) {
    this.authorization = authorization;
    this.tls = tls;
    this.timeoutMillis = Math.toIntExact(timeout.toMillis());
    this.retry = retry;
  }

  /** The first {@code limit} bytes of the body; empty if the server has no such resource. */
  public Optional<byte[]> get(URI url, int limit) {
    return get(url, limit, () -> {}, InputStream::readAllBytes);
  }

  /** Also runs {@code gone} if the server says that it has removed the resource. */
  public <T> Optional<T> get(URI url, int limit, Runnable gone, IOFunction<InputStream, T> reader) {
    Backoff backoff = new Backoff(retry);
    while (true) {
      try {
        HttpURLConnection connection = open(url);
        int status = connection.getResponseCode();
        if (status == 200) {
          return Optional.of(body(connection, limit, reader));
        }
        String detail = detail(connection);
        if (status == 410) {
          gone.run();
        }
        if (status == 404 || status == 410) {
          return Optional.empty();
        }
        Duration wanted = Duration.ofSeconds(connection.getHeaderFieldInt("Retry-After", 0));
        if (!TEMPORARY.contains(status) || !backoff.pause(wanted)) {
          String message =
              url
                  + ": HTTP "
                  + status
                  + detail
                  + hint(status, connection.getHeaderField("Location"));
          throw status == 403
              ? new ForbiddenException(message)
              : new CommandException(Exit.UNAVAILABLE, message);
        }
      } catch (IOException e) {
        // Only a connection that broke is tried again. A refused one or a timeout fails at once.
        boolean brokenOff =
            e instanceof EOFException
                // The JDK has no type for a body that ends early.
                || "Premature EOF".equals(e.getMessage())
                || (e instanceof SocketException && !(e instanceof ConnectException));
        if (!brokenOff || !backoff.pause(Duration.ZERO)) {

          throw new CommandException(
              Exit.UNAVAILABLE, url + ": " + CommandException.reason(e) + hint(e), e);
        }
      }
    }
  }

  private HttpURLConnection open(URI url) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
    if (tls != null && connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(tls);
    }
    connection.setConnectTimeout(timeoutMillis);
    connection.setReadTimeout(timeoutMillis);
    // The login is only for the server that the user named.
    connection.setInstanceFollowRedirects(false);
    connection.setRequestProperty("Accept", "*/*");
    connection.setRequestProperty("Accept-Encoding", "gzip");
    if (authorization != null) {
      connection.setRequestProperty("Authorization", authorization);
    }
    return connection;
  }

  private static <T> T body(
      HttpURLConnection connection, int limit, IOFunction<InputStream, T> reader)
      throws IOException {
    boolean gzip = "gzip".equalsIgnoreCase(connection.getContentEncoding());
    try (InputStream raw = connection.getInputStream();
        InputStream in = gzip ? new GZIPInputStream(raw, 8192) : raw) {
      // The length of a compressed body says nothing about the bytes that are counted here. Gzip
      // itself fails if its stream ends early.
      long announced = gzip ? 0 : Math.min(limit, connection.getContentLengthLong());
      var body = BoundedInputStream.builder().setInputStream(in).setMaxCount(limit).get();
      return reader.apply(
          new ProxyInputStream(body) {
            @Override
            protected void afterRead(int count) throws IOException {
              // A short body must fail as a broken connection, which is retried. Otherwise a
              // verifier would take the truncated data for tampering.
              if (count < 0 && body.getCount() < announced) {
                throw new EOFException("the response ended early");
              }
            }
          });
    }
  }

  private static String detail(HttpURLConnection connection) {
    try (InputStream in = connection.getErrorStream()) {
      String body = in == null ? "" : new String(in.readNBytes(MAX_PROBLEM_BYTES), UTF_8);
      return Json.problemDetail(body).map(detail -> ": " + detail).orElse("");
    } catch (IOException e) {
      return "";
    }
  }

  /** What to do about a failure, to be added to its message. */
  public static String hint(IOException failure) {
    return failure instanceof SSLHandshakeException ? " (for a private CA, use --cacert)" : "";
  }

  /** What to do about a status, to be added to its message. */
  public static String hint(int status, @Nullable String location) {
    if (status / 100 == 3) {
      return " (the redirect to %s is not followed)".formatted(location);
    }
    if (status == 401) {
      return " (check --user and its password, or --token-file)";
    }
    return TEMPORARY.contains(status) ? " (try later, or with a longer --retry)" : "";
  }
}
