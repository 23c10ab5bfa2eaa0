package io.parley.outbound;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.io.HttpClientConnection;
import org.apache.hc.core5.http.io.entity.AbstractHttpEntity;
import org.apache.hc.core5.util.Timeout;

/**
 * A request's body, which knows how far it was sent. A server may refuse a large body and close the
 * connection without reading it. Writing then fails, and the response is lost. A cautious upload
 * therefore looks for a response before each part.
 */
final class Upload extends AbstractHttpEntity {
  private static final int PART_BYTES = 32 << 10;

  /** How long a cautious upload waits for a refusal after the request's headers. */
  private static final Timeout AFTER_HEAD = Timeout.ofMilliseconds(500);

  /** How long it waits after each part of the body. */
  private static final Timeout AFTER_PART = Timeout.ofMilliseconds(2);

  private final byte[] body;
  private boolean cautious;
  private boolean begun;
  private boolean finished;

  Upload(byte[] body) {
    super((ContentType) null, null);
    this.body = body;
  }

  /** Makes this the request's body. */
  void attach(ClassicHttpRequest request, boolean cautious) {
    this.cautious = cautious;
    request.setEntity(this);
    if (cautious) {
      // The connection cannot be reused if the body is cut short. This header also tells
      // hasEarlyResponse that the upload is cautious.
      request.setHeader(HttpHeaders.CONNECTION, "close");
    }
  }

  /**
   * Whether the server has responded already. The HTTP client asks this before each write to the
   * socket. Only a cautious upload, which {@code Connection: close} marks, waits to find out,
   * because waiting is slow.
   */
  static boolean hasEarlyResponse(
      ClassicHttpRequest request, HttpClientConnection connection, long sent) throws IOException {
    var header = request.getFirstHeader(HttpHeaders.CONNECTION);
    return sent > 0
        && header != null
        && header.getValue().equals("close")
        && connection.isDataAvailable(sent < PART_BYTES ? AFTER_HEAD : AFTER_PART);
  }

  boolean hasBegun() {
    return begun;
  }

  /** Whether sending stopped within the body. The server then cannot have acted on the request. */
  boolean brokeOff() {
    return begun && !finished;
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    begun = true;
    finished = false;
    if (cautious) {
      // Send the headers alone, so that the server can refuse before any of the body is written.
      out.flush();
    }
    for (int at = 0; at < body.length; at += PART_BYTES) {
      out.write(body, at, Math.min(PART_BYTES, body.length - at));
    }
    out.flush();
    finished = true;
  }

  @Override
  public InputStream getContent() {
    return new ByteArrayInputStream(body);
  }

  @Override
  public long getContentLength() {
    return body.length;
  }

  @Override
  public boolean isRepeatable() {
    return true;
  }

  @Override
  public boolean isStreaming() {
    return false;
  }

  @Override
  public void close() {}
}
