package io.parley.api.data;

import io.parley.api.response.StoredBytes;
import io.parley.api.route.ParleyHeader;
import io.parley.api.text.Times;
import io.parley.node.state.Element;
import io.parley.replica.ElementCell;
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
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.Objects;

/** Named maps, which keep all values of concurrent writes. */
@Path("maps")
@ApplicationScoped
public class MapResource {
  @Inject private ElementCalls calls;

  /** The names of the maps that have an entry. */
  @GET
  @Produces(MediaType.APPLICATION_JSON)
  public Response list(
      @QueryParam("prefix") String prefix,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after,
      @Context HttpServletRequest request) {
    return calls.collections(
        DataTypes.MAP, NamedList.of(DataTypes.MAP, prefix, limit, after), request);
  }

  /** A map's entries with their values. */
  @GET
  @Path("{name}")
  @Produces(MediaType.APPLICATION_JSON)
  public Response entries(
      @PathParam("name") String name,
      @QueryParam("prefix") String prefix,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after,
      @Context HttpServletRequest request) {
    return calls.elements(
        DataTypes.MAP, name, NamedList.of(DataTypes.MAP, prefix, limit, after), request);
  }

  /** The number of a map's keys. */
  @GET
  @Path("{name}/size")
  @Produces(MediaType.APPLICATION_JSON)
  public Response size(@PathParam("name") String name, @Context HttpServletRequest request) {
    return calls.size(DataTypes.MAP, name, request);
  }

  /** The bytes of the latest value, and how many values there are. */
  @GET
  @Path("{name}/entries/{key}")
  public Response latest(
      @PathParam("name") String name,
      @PathParam("key") String key,
      @Context HttpServletRequest request) {
    Element element = calls.require(DataTypes.MAP, name, key, request);
    ElementCell latest = element.latest();
    StoredBytes bytes =
        new StoredBytes(
            Objects.requireNonNull(latest.mediaType()),
            Objects.requireNonNull(latest.value()),
            element.version(),
            latest.origin(),
            latest.timestamp());
    return Response.fromResponse(bytes.read(request))
        .header(ElementCalls.VALUES_HEADER, element.values().size())
        .header(
            ParleyHeader.EXPIRES.label(),
            latest.expires() == 0 ? null : Times.rfc3339(latest.expires()))
        .header(HttpHeaders.CACHE_CONTROL, "no-cache")
        .build();
  }

  /** All values of a key. */
  @GET
  @Path("{name}/entries/{key}/values")
  @Produces(MediaType.APPLICATION_JSON)
  public Response values(
      @PathParam("name") String name,
      @PathParam("key") String key,
      @Context HttpServletRequest request) {
    return calls.withValues(DataTypes.MAP, name, key, request);
  }

  /** Writes a value. */
  @PUT
  @Path("{name}/entries/{key}")
  @Produces(MediaType.APPLICATION_JSON)
  public void put(
      @PathParam("name") String name,
      @PathParam("key") String key,
      InputStream body,
      @Context HttpServletRequest request) {
    calls.write(DataTypes.MAP, name, key, body, request);
  }

  /** Removes a key's values. */
  @DELETE
  @Path("{name}/entries/{key}")
  @Produces(MediaType.APPLICATION_JSON)
  public void remove(
      @PathParam("name") String name,
      @PathParam("key") String key,
      @Context HttpServletRequest request) {
    calls.remove(DataTypes.MAP, name, key, request);
  }
}
