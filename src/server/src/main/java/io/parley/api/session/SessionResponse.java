package io.parley.api.session;

import io.parley.api.route.ParleyHeader;
import io.parley.api.route.Route;
import io.parley.node.error.ParleyException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;

/**
 * Adds the headers of a session (see {@link Sessions}) to a response. It does so only when the body
 * is about to be written, so that the cursor covers everything that the resource has read.
 */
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
        setHeader(ParleyHeader.TIME.label(), Long.toString(sessions.time()));
        sessions.lag().ifPresent(one -> setHeader("Parley-Behind", Long.toString(one.writes())));
        // A cursor that covers the cells that were read needs the store. A server error shows no
        // cells, and must not wait for a failing store a second time.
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
