package io.parley.api.grizzly;

import io.parley.api.http.Paths;
import io.parley.text.internal.PathNames;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.http.HttpHeader;
import org.glassfish.grizzly.http.HttpProbe;
import org.glassfish.grizzly.http.HttpRequestPacket;
import org.glassfish.grizzly.http.util.DataChunk;

/**
 * Sees each request of a port before Payara does. If it throws, Grizzly answers 400 and closes the
 * connection. Thread-safe.
 */
final class RequestHeads extends HttpProbe.Adapter {
  private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

  private final Strangers strangers;

  RequestHeads(Strangers strangers) {
    this.strangers = strangers;
  }

  @Override
  @SuppressWarnings("rawtypes")
  public void onHeaderParseEvent(Connection connection, HttpHeader head, int size) {
    if (head instanceof HttpRequestPacket request) {
      int left = strangers.requestsLeft(connection);
      if (left < 0 || !connection.isOpen()) {
        // Grizzly serves all that it has read, even after a close. An error here makes it stop.
        throw new IllegalStateException("A request came after the end of its connection");
      }
      if (left == 0) {
        request.getResponse().setHeader("Connection", "close");
      }
      DataChunk uri = request.getRequestURIRef().getRequestURIBC();
      String path = uri.toString();
      // The port may serve other applications too.
      boolean own = path.startsWith("/parley" + Paths.BASE + "/");
      if (BAD_ESCAPE.matcher(path).find() || (own && path.endsWith("/."))) {
        // Payara drops such a request with an empty 200, so a write would seem to succeed.
        throw new IllegalArgumentException("A path has a bad escape, or ends in a dot segment");
      }
      String escaped = own ? escaped(path) : path;
      if (!escaped.equals(path)) {
        uri.setBytes(escaped.getBytes(StandardCharsets.ISO_8859_1));
      }
    }
  }

  /**
   * Payara would refuse a name with a backslash, and resolve one with dot segments. Version
   * 7.2025.1 also fails with 503 on a colon, even an encoded one.
   */
  private static String escaped(String path) {
    return Stream.of(Paths.withEscapedNames(path).split("/", -1))
        .map(PathNames::withoutColons)
        .collect(Collectors.joining("/"));
  }
}
