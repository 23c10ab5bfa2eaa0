package io.parley.api.admin;

import io.parley.api.http.Paging;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.node.Service;
import io.parley.node.monitor.NodeMonitor;
import io.parley.persistence.admin.ClusterEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Locale;

/** Events of this node and its peers. */
@Path("events")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class EventResource {
  /** Marks the cursors of this list, so that the cursor of another list is refused. */
  private static final char LIST = 'e';

  @Inject private Service<NodeMonitor> monitor;

  /** Lists events, newest first. */
  @GET
  public Response list(@QueryParam("limit") String limit, @QueryParam("after") String after) {
    return Responses.json(
        Paging.newest(
            LIST,
            limit,
            after,
            monitor.get().events()::before,
            EventResource::json,
            ClusterEvent::id));
  }

  private static JsonObjectBuilder json(ClusterEvent event) {
    return Json.object()
        .add("time", Times.rfc3339(event.micros()))
        .add("kind", Json.label(event.kind()).replace('_', '-'))
        .add("severity", event.kind().severity().name().toLowerCase(Locale.ROOT))
        .add("node", event.node())
        .add("text", event.text());
  }
}
