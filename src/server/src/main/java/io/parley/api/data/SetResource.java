package io.parley.api.data;

import io.parley.api.http.RequestBody;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;

/** Named sets, in which an add survives a concurrent removal. */
@Path("sets")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class SetResource {
  @Inject private ElementCalls calls;

  /** The names of the sets that have a member. */
  @GET
  public Response list(
      @QueryParam("prefix") String prefix,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after,
      @Context HttpServletRequest request) {
    return calls.collections(
        DataTypes.SET, NamedList.of(DataTypes.SET, prefix, limit, after), request);
  }

  /** A set's members. */
  @GET
  @Path("{name}")
  public Response members(
      @PathParam("name") String name,
      @QueryParam("prefix") String prefix,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after,
      @Context HttpServletRequest request) {
    return calls.elements(
        DataTypes.SET, name, NamedList.of(DataTypes.SET, prefix, limit, after), request);
  }

  /** The number of a set's members. */
  @GET
  @Path("{name}/size")
  public Response size(@PathParam("name") String name, @Context HttpServletRequest request) {
    return calls.size(DataTypes.SET, name, request);
  }

  /** One member. */
  @GET
  @Path("{name}/members/{member}")
  public Response member(
      @PathParam("name") String name,
      @PathParam("member") String member,
      @Context HttpServletRequest request) {
    return calls.withValues(DataTypes.SET, name, member, request);
  }

  /** Adds a member. */
  @PUT
  @Path("{name}/members/{member}")
  public void add(
      @PathParam("name") String name,
      @PathParam("member") String member,
      InputStream body,
      @Context HttpServletRequest request) {
    // This refuses a body with any field. A member has no value, so one that was sent would be
    // lost.
    RequestBody.fields(body, request, List.of());
    calls.write(DataTypes.SET, name, member, null, request);
  }

  /** Removes a member. */
  @DELETE
  @Path("{name}/members/{member}")
  public void remove(
      @PathParam("name") String name,
      @PathParam("member") String member,
      @Context HttpServletRequest request) {
    calls.remove(DataTypes.SET, name, member, request);
  }
}
