package io.parley.api;

import io.parley.access.Caller;
import io.parley.access.Scope;
import io.parley.api.admin.RightsJson;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.route.Routes;
import io.parley.api.text.Json;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.AccessSettings;
import io.parley.node.config.Settings;
import io.parley.node.token.Claims;
import io.parley.node.token.TokenId;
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
  @Inject private NodeStatus node;
  @Inject private Service<Settings> settings;

  /** The paths of this API. */
  @GET
  public Response index(@Context UriInfo uri, @Context HttpServletRequest request) {
    Caller caller = RequestContext.of(request).caller();
    JsonArrayBuilder roles = Json.array();
    caller.roles().forEach(role -> roles.add(role.label()));
    JsonObjectBuilder paths = Json.object();
    Scope scope = caller.scope();
    List<String> open = scope == null ? Routes.index() : Routes.indexForLinks();
    open.forEach(path -> paths.add(path, uri.getBaseUri().resolve(path).toString()));
    JsonArrayBuilder playground = Json.array();
    settings.get().get(AccessSettings.PLAYGROUND).forEach(playground::add);
    String issuer =
        scope == null || scope.display().sellerName().isEmpty()
            ? settings.get().get(AccessSettings.ISSUER_NAME)
            : scope.display().sellerName();
    return Responses.json(
        Json.object()
            .add("name", "Parley")
            .add("node", node.state().current().node())
            .addAll(issuer.isEmpty() ? Json.object() : Json.object().add("issuer", issuer))
            .add(
                "caller",
                Json.object()
                    .add("name", caller.name())
                    .addAll(alias(caller))
                    .add("roles", roles)
                    .addAll(scope == null ? RightsJson.field(caller.rights()) : field(scope)))
            .add("playground", playground)
            .add("paths", paths)
            .add("openapi", uri.getBaseUri().resolve("/openapi").toString()));
  }

  private static JsonObjectBuilder alias(Caller caller) {
    return caller.credential() instanceof Claims claims
            && claims.id().kind() == TokenId.Kind.SESSION
            && !claims.alias().isEmpty()
        ? Json.object().add("alias", claims.alias())
        : Json.object();
  }

  /**
   * A link's scope. It is shown instead of the rights of the link's issuer, whose streams may name
   * other customers.
   */
  private static JsonObjectBuilder field(Scope scope) {
    String name = scope.display().customerName();
    return Json.object()
        .add(
            "scope",
            Json.object()
                .add("views", Json.strings(scope.views()))
                .add("keys", Json.strings(scope.keys()))
                .add("sites", Json.strings(scope.sites()))
                .add("shows", scope.display().shows().label())
                .addAll(name.isEmpty() ? Json.object() : Json.object().add("customerName", name))
                .add("expires", scope.expires().toString()));
  }
}
