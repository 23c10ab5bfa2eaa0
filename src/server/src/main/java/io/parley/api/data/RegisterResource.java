package io.parley.api.data;

import io.parley.access.Rights;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Names;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.response.DataWrites;
import io.parley.api.response.StoredBytes;
import io.parley.api.route.ParleyHeader;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.node.DataServices;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.state.Expiry;
import io.parley.node.state.Precondition;
import io.parley.node.state.Value;
import io.parley.replica.RegisterCell;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;

/** Named last-writer-wins values. */
@Path("registers")
@ApplicationScoped
public class RegisterResource {

  private static final String EXPIRES = ParleyHeader.EXPIRES.label();

  @Inject private Service<DataServices> data;

  @Inject private DataReads reads;

  @Inject private DataWrites writes;

  /** Names, stamps and sizes, and on request the values. */
  @GET
  @Produces(MediaType.APPLICATION_JSON)
  public Response list(
      @QueryParam("prefix") String prefix,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after,
      @QueryParam("values") String values,
      @Context HttpServletRequest request) {
    return QueryFlag.of("values", values)
        ? reads.listRegistersWithValues(
            NamedList.of(DataTypes.REGISTER, prefix, limit, after), request)
        : reads.list(DataTypes.REGISTER, prefix, limit, after, request);
  }

  /** The value. */
  @GET
  @Path("{name}")
  public Response value(@PathParam("name") String name, @Context HttpServletRequest request) {
    RequestContext.of(request).caller().rights().requireReadName(Names.check(name));
    RegisterCell cell = DataTypes.REGISTER.require(data.get(), name);
    Response response = StoredBytes.of(cell).read(request);
    return cell.expires() == 0
        ? response
        : Response.fromResponse(response)
            .header(EXPIRES, Times.rfc3339(cell.expires()))
            // Not max-age, which would also hide a deletion or a new value.
            .header(HttpHeaders.CACHE_CONTROL, "no-cache")
            .build();
  }

  /** Writes a value. */
  @PUT
  @Path("{name}")
  @Produces(MediaType.APPLICATION_JSON)
  public void put(
      @PathParam("name") String name, InputStream body, @Context HttpServletRequest request) {
    Names.check(name);
    String mediaType = MediaTypes.ofBody(request.getHeader(HttpHeaders.CONTENT_TYPE));
    Rights rights = RequestContext.of(request).caller().rights();
    Precondition precondition = WriteTerms.precondition(rights, name, request);
    Expiry expiry = WriteTerms.expiry(request);
    byte[] value =
        RequestBody.read(
            body, request, data.get().settings().get(LimitSettings.MAX_VALUE), "parley.max-value");
    writes.respond(
        NameRights.write(
            rights,
            name,
            DataTypes.REGISTER.putting(
                data.get(), name, new Value(mediaType, value), precondition, expiry)),
        request,
        RegisterResource::written);
  }

  /** Deletes the value by writing a tombstone. */
  @DELETE
  @Path("{name}")
  @Produces(MediaType.APPLICATION_JSON)
  public void delete(@PathParam("name") String name, @Context HttpServletRequest request) {
    Names.check(name);
    Rights rights = RequestContext.of(request).caller().rights();
    Precondition precondition = WriteTerms.precondition(rights, name, request);
    writes.respond(
        NameRights.write(rights, name, DataTypes.REGISTER.deleting(data.get(), name, precondition)),
        request,
        RegisterResource::written);
  }

  private static Response written(JsonObjectBuilder json) {
    JsonObject body = json.build();
    return Response.ok(Json.bytes(body), MediaType.APPLICATION_JSON_TYPE)
        .tag(new EntityTag(body.getString("stamp")))
        .header("Parley-Origin", body.getString("origin"))
        .header("Parley-Timestamp", body.getString("timestamp"))
        .header(EXPIRES, body.getString(RegisterType.EXPIRES, null))
        .build();
  }
}
