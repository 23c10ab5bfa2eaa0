package io.parley.api.data;

import io.parley.api.http.EntityTags;
import io.parley.api.http.MediaTypes;
import io.parley.api.http.Names;
import io.parley.api.http.RequestBody;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.response.PageBudget;
import io.parley.api.response.StoredBytes;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.api.text.Times;
import io.parley.node.Node;
import io.parley.node.config.LimitSettings;
import io.parley.node.error.UnknownNameException;
import io.parley.node.state.Precondition;
import io.parley.node.state.Value;
import io.parley.persistence.query.RegisterHead;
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
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.List;

/** Named last-writer-wins values. */
@Path("registers")
@ApplicationScoped
public class RegisterResource {

  private static final char LIST = 'r';

  @Inject private Node node;

  @Inject private PageBudget budget;

  @Inject private DataWrites writes;

  /** Names, stamps, sizes. */
  @GET
  @Produces(MediaType.APPLICATION_JSON)
  public Response list(
      @QueryParam("prefix") String prefix,
      @QueryParam("limit") String limit,
      @QueryParam("after") String after,
      @Context HttpServletRequest request) {
    NamedList list = NamedList.of(LIST, prefix, limit, after);
    return list.answer(
        budget,
        request,
        () -> node.cellReader().registers(list.prefix(), list.after(), list.limit()),
        RegisterResource::head);
  }

  private static JsonObjectBuilder head(RegisterHead head) {
    return Json.object()
        .add("name", head.name())
        .add("stamp", Precondition.stamp(head.origin(), head.version()))
        .add("origin", head.origin().toString())
        .add("timestamp", Times.rfc3339(head.timestamp()))
        .add("mediaType", head.mediaType())
        .add("size", head.bytes());
  }

  /** The value. */
  @GET
  @Path("{name}")
  public Response value(
      @PathParam("name") String name,
      @Context HttpHeaders headers,
      @Context HttpServletRequest request) {
    Names.check(name);
    RegisterCell cell =
        node.registers().read(name).orElseThrow(() -> NamedList.unknown("register", name));
    if (cell.deleted()) {
      throw new UnknownNameException(
          "register: got %s, which %s deleted at %s"
              .formatted(Quoted.of(name), cell.origin(), Times.rfc3339(cell.timestamp())));
    }
    return StoredBytes.of(cell).read(headers, request);
  }

  /** Writes a value. */
  @PUT
  @Path("{name}")
  @Produces(MediaType.APPLICATION_JSON)
  public void put(
      @PathParam("name") String name,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    Names.check(name);
    String mediaType = MediaTypes.ofBody(headers.getHeaderString(HttpHeaders.CONTENT_TYPE));
    Precondition precondition = EntityTags.precondition(headers);
    byte[] value =
        RequestBody.read(
            body, headers, node.settings().get(LimitSettings.MAX_VALUE), "parley.max-value");
    writes.respond(
        putting(node, name, new Value(mediaType, value), precondition),
        uri,
        RegisterResource::written);
  }

  public static DataWrite<RegisterCell> putting(
      Node node, String name, Value value, Precondition asked) {
    return new DataWrite<>(
        node.registers().putting(name, value.mediaType(), value.bytes(), asked),
        RegisterResource::json,
        List.of("put", name, value.mediaType(), value.bytes(), asked.text()));
  }

  /** Deletes the value by writing a tombstone. */
  @DELETE
  @Path("{name}")
  @Produces(MediaType.APPLICATION_JSON)
  public void delete(
      @PathParam("name") String name, @Context HttpHeaders headers, @Context UriInfo uri) {
    Names.check(name);
    writes.respond(
        deleting(node, name, EntityTags.precondition(headers)), uri, RegisterResource::written);
  }

  public static DataWrite<RegisterCell> deleting(Node node, String name, Precondition asked) {
    return new DataWrite<>(
        node.registers().deleting(name, asked),
        RegisterResource::json,
        List.of("delete", name, asked.text()));
  }

  private static Response written(JsonObjectBuilder json) {
    JsonObject body = json.build();
    return Response.ok(Json.bytes(body), MediaType.APPLICATION_JSON_TYPE)
        .tag(new EntityTag(body.getString("stamp")))
        .header("Parley-Origin", body.getString("origin"))
        .header("Parley-Timestamp", body.getString("timestamp"))
        .build();
  }

  /** The response to a write. */
  public static JsonObjectBuilder json(RegisterCell cell) {
    JsonObjectBuilder json =
        Json.object()
            .add("name", cell.name())
            .add("stamp", Precondition.stamp(cell))
            .add("origin", cell.origin().toString())
            .add("timestamp", Times.rfc3339(cell.timestamp()));
    byte[] value = cell.value();
    if (value != null) {
      json.add("mediaType", cell.mediaType()).add("size", value.length);
    }
    return json;
  }
}
