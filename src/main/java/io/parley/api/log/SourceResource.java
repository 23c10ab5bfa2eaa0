package io.parley.api.log;

import io.parley.access.Rights;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.node.DataServices;
import io.parley.node.Service;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.jspecify.annotations.NullMarked;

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
  public Response one(@PathParam("source") String source, @Context HttpServletRequest request) {
    Rights rights = RequestContext.of(request).caller().rights();
    return Responses.json(StreamJson.source(services.get().streams(), rights, source));
  }
}
