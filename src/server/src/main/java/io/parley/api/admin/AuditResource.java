package io.parley.api.admin;

import io.parley.api.http.Paging;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.node.Service;
import io.parley.node.admin.AuditTrail;
import io.parley.persistence.admin.StoredEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** What administrators did at this node, and what was refused. */
@Path("audit")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class AuditResource {
  /** Marks the cursors of this list, so that the cursor of another list is refused. */
  private static final char LIST = 'a';

  @Inject private Service<AuditTrail> audit;

  /** Lists audit events, newest first. */
  @GET
  public Response list(@QueryParam("limit") String limit, @QueryParam("after") String after) {
    return Responses.json(
        Paging.newest(
            LIST, limit, after, audit.get()::before, AuditResource::json, StoredEvent::id));
  }

  private static JsonObjectBuilder json(StoredEvent event) {
    JsonObjectBuilder json = Json.object().add("time", Times.rfc3339(event.micros()));
    if (!event.caller().isEmpty()) {
      json.add("caller", event.caller());
    }
    return json.add("from", event.sender())
        .add("method", event.method())
        .add("path", event.path())
        .add("status", event.status())
        .add("times", event.times());
  }
}
