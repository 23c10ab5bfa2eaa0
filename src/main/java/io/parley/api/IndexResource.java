package io.parley.api;

import io.parley.access.Caller;
import io.parley.api.guard.AccessControl;
import io.parley.api.response.Responses;
import io.parley.api.text.Json;
import io.parley.node.Node;
import io.parley.node.config.AccessSettings;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;

/** The index of the API. */
@Path("")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class IndexResource {
  private static final List<String> PATHS =
      List.of(
          "log/entries",
          "log/latest",
          "log/feed",
          "log/events",
          "counters",
          "registers",
          "maxima",
          "watch",
          "batch",
          "checkpoints",
          "replica",
          "peers",
          "gossip",
          "drain",
          "stats",
          "status",
          "cluster",
          "history",
          "events",
          "users",
          "audit",
          "metrics");

  @Inject private Node node;

  /** The paths of this API. */
  @GET
  public Response index(@Context UriInfo uri, @Context HttpServletRequest request) {
    Caller caller = AccessControl.callerOf(request);
    JsonArrayBuilder roles = Json.array();
    caller.roles().forEach(role -> roles.add(role.label()));
    JsonObjectBuilder paths = Json.object();
    PATHS.forEach(path -> paths.add(path, uri.getBaseUri().resolve(path).toString()));
    JsonArrayBuilder playground = Json.array();
    node.settings().get(AccessSettings.PLAYGROUND).forEach(playground::add);
    return Responses.json(
        Json.object()
            .add("name", "Parley")
            .add("node", node.state().current().node())
            .add("caller", Json.object().add("name", caller.name()).add("roles", roles))
            .add("playground", playground)
            .add("paths", paths)
            .add("openapi", uri.getBaseUri().resolve("/openapi").toString()));
  }
}
