package io.parley.api.log;

import io.parley.access.Caller;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.node.DataServices;
import io.parley.node.Service;
import io.parley.replica.StreamPattern;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Tells a producer where to resume. */
@NullMarked
@Path("sources")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class SourceResource {
  @Inject private Service<DataServices> services;

  /** The sequence numbers of a source that this node has. */
  @GET
  @Path("{source}")
  public Response one(
      @PathParam("source") String source,
      @QueryParam("stream") @Nullable String stream,
      @Context HttpServletRequest request) {
    Caller caller = RequestContext.of(request).caller();
    SourceView view =
        new SourceView(
            caller.rights(),
            Appends.writer(caller),
            stream == null ? null : StreamPattern.requireName(stream));
    return Responses.json(StreamJson.source(services.get().streams(), view, source));
  }
}
