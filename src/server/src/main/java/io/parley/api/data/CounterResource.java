package io.parley.api.data;

import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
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
import java.util.Optional;

/** Named counters. */
@Path("counters")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class CounterResource {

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
    return reads.list(DataTypes.COUNTER, prefix, limit, after, request);
  }

  /** One counter. */
  @GET
  @Path("{name}")
  public Response counter(@PathParam("name") String name, @Context HttpServletRequest request) {
    return reads.one(DataTypes.COUNTER, name, request);
  }

  /** Adds to a counter. */
  @POST
  @Path("{name}/increments")
  public void increment(
      @PathParam("name") String name, InputStream body, @Context HttpServletRequest request) {
    add(name, 1, CounterType.INCREMENT_FIELDS, body, request);
  }

  /** Subtracts from a counter, unless it would fall below the floor that the body names. */
  @POST
  @Path("{name}/decrements")
  public void decrement(
      @PathParam("name") String name, InputStream body, @Context HttpServletRequest request) {
    add(name, -1, CounterType.DECREMENT_FIELDS, body, request);
  }

  /** Resets a counter, which is then unknown until its next write. */
  @DELETE
  @Path("{name}")
  public void reset(@PathParam("name") String name, @Context HttpServletRequest request) {
    Names.check(name);
    Rights rights = RequestContext.of(request).caller().rights();
    writes.respond(
        NameRights.write(rights, name, DataTypes.COUNTER.resetting(data.get(), name)),
        request,
        json -> Response.noContent().build());
  }

  private void add(
      String name, int sign, List<String> known, InputStream body, HttpServletRequest request) {
    Names.check(name);
    JsonFields fields = RequestBody.fields(body, request, known);
    long change = sign * CounterType.by(fields);
    Optional<Long> floor = CounterType.floor(fields);
    Rights rights = RequestContext.of(request).caller().rights();
    if (floor.isPresent()) {
      // A floor is a read, because its outcome tells how great the value is.
      rights.requireReadName(name);
    }
    writes.respond(
        NameRights.write(rights, name, DataTypes.COUNTER.adding(data.get(), name, change, floor)),
        request,
        Responses::json);
  }
}
