package io.parley.api.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;

/** Sends responses outside JAX-RS. */
public final class ServletResponses {
  private ServletResponses() {}

  /** Sends a response whose entity is a byte array, or which has none. */
  public static void write(HttpServletResponse response, HttpServletRequest request, Response from)
      throws IOException {
    response.setStatus(from.getStatus());
    from.getHeaders()
        .forEach(
            (name, values) -> values.forEach(value -> response.addHeader(name, value.toString())));
    byte[] body = from.getEntity() instanceof byte[] bytes ? bytes : new byte[0];
    response.setHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length));
    if (!request.getMethod().equals("HEAD")) {
      response.getOutputStream().write(body);
    }
  }
}
