package io.parley.api.response;

import io.parley.api.text.Json;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** Responses that carry JSON. */
public final class Responses {
  private Responses() {}

  public static Response json(JsonObjectBuilder body) {
    return jsonBuilder(Response.Status.OK, body).build();
  }

  public static Response.ResponseBuilder jsonBuilder(
      Response.Status status, JsonObjectBuilder body) {
    return Response.status(status).type(MediaType.APPLICATION_JSON_TYPE).entity(Json.bytes(body));
  }
}
