package io.parley.api.token;

import static jakarta.servlet.http.HttpServletResponse.SC_CREATED;
import static jakarta.servlet.http.HttpServletResponse.SC_FORBIDDEN;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;

import io.parley.access.Caller;
import io.parley.access.ForbiddenException;
import io.parley.api.guard.AccessControl;
import io.parley.api.guard.ApiPlugin;
import io.parley.api.http.JsonFields;
import io.parley.api.http.RequestBody;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Json;
import io.parley.node.Service;
import io.parley.node.admin.AuditTrail;
import io.parley.node.config.AccessSettings;
import io.parley.node.config.Settings;
import io.parley.node.token.Tokens;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** API tokens and customers' links. */
@Path("tokens")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class TokenResource {
  private static final int MAX_BODY_BYTES = 16_384;

  @Inject private Service<Tokens> tokens;
  @Inject private ApiPlugin plugin;
  @Inject private Service<Settings> settings;
  @Inject private Service<AuditTrail> audit;
  @Inject private DataWrites writes;
  @Inject private AccessControl access;

  @GET
  public Response list(@Context HttpServletRequest request) {
    return Responses.json(requests(request).list());
  }

  /**
   * Issues a token. An idempotency key is ignored, because the stored response would hold the
   * secret.
   */
  @POST
  public Response issue(
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    JsonFields fields = RequestBody.fields(body, headers, TokenRequests.FIELDS, MAX_BODY_BYTES);
    RequestContext call = RequestContext.of(request);
    Caller caller = call.caller();
    String from = access.origin(request);
    UriBuilder application = uri.getBaseUriBuilder().replacePath(request.getContextPath() + "/");
    if (!from.equals(request.getRemoteAddr())) {
      // A trusted proxy has terminated TLS.
      application.scheme("https");
    }
    Optional<URI> publicUrl = settings.get().get(AccessSettings.PUBLIC_URL);
    JsonObject issued;
    try {
      issued =
          requests(request)
              .issue(
                  fields,
                  view -> plugin.linkColumns(view, caller.rights()),
                  link -> plugin.linkWarnings(link, request),
                  publicUrl.map(url -> URI.create(url + "/")).orElseGet(application::build));
    } catch (ForbiddenException e) {
      // The guard audits only the refusals of restricted callers.
      if (!caller.rights().isRestricted()) {
        audit.get().refused(caller.name(), from, call.method(), call.path(), SC_FORBIDDEN);
      }
      throw e;
    }
    String path = call.path() + "/" + issued.getString("id");
    // Links are issued so often that they would evict the stored audit records, so they go only to
    // the server's log.
    if (TokenRequests.isLink(fields)) {
      audit.get().logged(caller.name(), from, call.method(), path, SC_CREATED);
    } else {
      audit.get().done(caller.name(), from, call.method(), path, SC_CREATED);
    }
    return Responses.jsonBuilder(Response.Status.CREATED, Json.PROVIDER.createObjectBuilder(issued))
        .build();
  }

  @DELETE
  @Path("{id}")
  public void revoke(
      @PathParam("id") String id,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    RequestBody.none(body, headers);
    writes.respond(requests(request).revoke(id), uri, none -> Response.noContent().build());
  }

  @DELETE
  public void revokeAll(
      @QueryParam("issuer") @DefaultValue("") String issuer,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri,
      @Context HttpServletRequest request) {
    RequestBody.none(body, headers);
    RequestContext call = RequestContext.of(request);
    String from = access.origin(request);

    // The guard's audit record leaves out the query, so write another that names the issuer.
    String path = call.path() + "#" + issuer;

    var write = tokens.get().revokingAll(issuer);
    writes.respond(
        new DataWrite<>(write, ids -> Json.object().add("revoked", ids.size()), List.of(path)),
        uri,
        json -> {
          audit.get().done(call.caller().name(), from, call.method(), path, SC_OK);
          return Responses.json(json);
        });
  }

  private TokenRequests requests(HttpServletRequest request) {
    return new TokenRequests(tokens.get(), RequestContext.of(request).caller());
  }
}
