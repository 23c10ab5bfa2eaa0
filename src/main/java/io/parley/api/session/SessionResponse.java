package io.parley.api.session;

import io.parley.api.route.Route;
import io.parley.node.error.ParleyException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;

/** A response that reports its node's versions. They are taken after its content has been read. */
public final class SessionResponse extends HttpServletResponseWrapper {
  private final Sessions sessions;
  private final Route route;

  public SessionResponse(Route route, HttpServletResponse response, Sessions sessions) {
    super(response);
    this.sessions = sessions;
    this.route = route;
  }

  @Override
  public ServletOutputStream getOutputStream() throws IOException {
    if (!isCommitted()) {
      try {
        setHeader(Target.SERVED_BY, sessions.origin());
        sessions.lag().ifPresent(one -> setHeader("Parley-Behind", Long.toString(one.writes())));
        // A failure shows no cell, and must not wait for a failing store again.
        boolean cellsRead =
            route.is(Route.Trait.CELL_READ) && getStatus() < SC_INTERNAL_SERVER_ERROR;
        setHeader(Sessions.HEADER, sessions.now(cellsRead));
      } catch (ParleyException e) {
        // The node has not started, or is stopping: leave the header out.
      }
    }
    return super.getOutputStream();
  }
}
