package io.parley.api.data;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** The entries of maps that have several values. */
@Path("conflicts")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class ConflictResource {
  @Inject private ElementCalls calls;

  /** Lists them with their values. The prefix is that of the maps' names. */
  @GET
  public Response list(
      @QueryParam("prefix") String prefix,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after,
      @Context HttpServletRequest request) {
    return calls.conflicts(NamedList.of(DataTypes.MAP, prefix, limit, after), request);
  }
}
