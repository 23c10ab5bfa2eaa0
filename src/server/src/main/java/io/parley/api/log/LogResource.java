package io.parley.api.log;

import io.parley.api.data.CounterJson;
import io.parley.api.data.NameRights;
import io.parley.api.http.RequestBody;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.route.RequestContext;
import io.parley.node.Service;
import io.parley.node.state.EventLog;
import io.parley.replica.Counters;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.List;

/** Appending to the default stream, and recording removals. */
@Path("log")
@ApplicationScoped
public class LogResource {

  @Inject private Service<EventLog> log;
  @Inject private StreamResource streams;
  @Inject private DataWrites writes;

  /** Appends the body as one entry, or each of its lines. */
  @POST
  @Path("entries")
  @Produces(MediaType.APPLICATION_JSON)
  public void append(InputStream body, @Context HttpServletRequest request) {
    streams.appendToDefault(body, request);
  }

  /** Records one removal. */
  @POST
  @Path("removals")
  @Produces(MediaType.APPLICATION_JSON)
  public void remove(
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    RequestBody.none(body, headers);
    writes.respond(
        NameRights.write(
            RequestContext.of(request).caller().rights(),
            Counters.ACTIVITY,
            new DataWrite<>(
                log.get().removing(),
                activity -> CounterJson.of(Counters.ACTIVITY, activity),
                List.of("removal"))),
        uri);
  }
}
