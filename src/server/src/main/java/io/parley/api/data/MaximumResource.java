package io.parley.api.data;

import io.parley.access.Rights;
import io.parley.api.http.Names;
import io.parley.api.http.RequestBody;
import io.parley.api.response.DataWrites;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.node.DataServices;
import io.parley.node.Service;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;

/** Named numbers that rise until they are reset. */
@Path("maxima")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class MaximumResource {
  @Inject private Service<DataServices> data;

  @Inject private DataReads reads;

  @Inject private DataWrites writes;

  /** Names and values. */
  @GET
  public Response list(
      @QueryParam("prefix") String prefix,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after,
      @Context HttpServletRequest request) {
    return reads.list(DataTypes.MAXIMUM, prefix, limit, after, request);
  }

  /** One maximum. */
  @GET
  @Path("{name}")
  public Response maximum(@PathParam("name") String name, @Context HttpServletRequest request) {
    return reads.one(DataTypes.MAXIMUM, name, request);
  }

  /** Raises a maximum to the value, if the value is greater. */
  @POST
  @Path("{name}")
  public void raise(
      @PathParam("name") String name, InputStream body, @Context HttpServletRequest request) {
    Names.check(name);
    long value = MaximumType.value(RequestBody.fields(body, request, List.of("value")));
    Rights rights = RequestContext.of(request).caller().rights();
    writes.respond(
        NameRights.write(rights, name, DataTypes.MAXIMUM.raising(data.get(), name, value)),
        request,
        Responses::json);
  }

  /** Resets a maximum, which is then unknown until its next write. */
  @DELETE
  @Path("{name}")
  public void reset(@PathParam("name") String name, @Context HttpServletRequest request) {
    Names.check(name);
    Rights rights = RequestContext.of(request).caller().rights();
    writes.respond(
        NameRights.write(rights, name, DataTypes.MAXIMUM.resetting(data.get(), name)),
        request,
        json -> Response.noContent().build());
  }
}
