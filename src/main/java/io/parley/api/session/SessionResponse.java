package io.parley.api.session;

import io.parley.node.error.ParleyException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;

/** A response that reports its node's versions. They are taken after its content has been read. */
public final class SessionResponse extends HttpServletResponseWrapper {
  private final Sessions sessions;
  private final boolean session;

  public SessionResponse(
      HttpServletRequest request, HttpServletResponse response, Sessions sessions) {
    super(response);
    this.sessions = sessions;
    this.session = Sessions.isSession(request);
  }

  @Override
  public ServletOutputStream getOutputStream() throws IOException {
    if (!isCommitted()) {
      try {
        setHeader(Sessions.HEADER, sessions.now(session));
      } catch (ParleyException e) {
        // The node has not started, or is stopping: leave the header out.
      }
    }
    return super.getOutputStream();
  }
}
