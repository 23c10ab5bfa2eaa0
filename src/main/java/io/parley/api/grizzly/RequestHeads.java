package io.parley.api.grizzly;

import java.util.regex.Pattern;
import org.glassfish.grizzly.Connection;
import org.glassfish.grizzly.http.HttpHeader;
import org.glassfish.grizzly.http.HttpProbe;
import org.glassfish.grizzly.http.HttpRequestPacket;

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
      if (BAD_ESCAPE.matcher(request.getRequestURIRef().getRequestURIBC().toString()).find()) {
        // Payara drops such a request with an empty 200, so a write would seem to succeed.
        throw new IllegalArgumentException("A path has a bad escape");
      }
    }
  }
}
