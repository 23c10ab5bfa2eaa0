package io.parley.app.site.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.definition.Definitions;
import io.parley.api.http.QueryFlag;
import io.parley.api.http.RequestBody;
import io.parley.api.http.TextBody;
import io.parley.api.problem.Confirmation;
import io.parley.api.response.DataWrite;
import io.parley.api.response.DataWrites;
import io.parley.api.response.Responses;
import io.parley.api.route.RequestContext;
import io.parley.api.text.Json;
import io.parley.api.tlog.SignedLogs;
import io.parley.app.site.RefusedEntry;
import io.parley.app.site.Secret;
import io.parley.app.site.proto.EntryName;
import io.parley.app.site.service.hub.Sites;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.AccessSettings;
import io.parley.node.config.Settings;
import io.parley.node.writer.Write;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Defining sites, and their administration. */
@Path("sites")
@Produces(MediaType.APPLICATION_JSON)
@ApplicationScoped
public class SiteResource {
  @Inject private NodeStatus node;
  @Inject private Service<Sites> sites;
  @Inject private Service<Settings> settings;
  @Inject private DataWrites writes;
  @Inject private HttpServletRequest current;

  @GET
  public Response list() {
    RequestContext.of(current).caller().rights().requireReadEverything("The list of sites");
    return Responses.json(definitions(null).list());
  }

  @GET
  @Path("{site}")
  public Response one(@PathParam("site") String site) {
    RequestContext.of(current).caller().rights().requireReadEverything("A site's status");
    return Responses.json(json(site));
  }

  @PUT
  @Path("{site}")
  public void put(
      @PathParam("site") String site,
      @QueryParam("confirm") @Nullable String confirm,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    Secret token = sites.get().newToken(site);
    SiteType type =
        new SiteType(sites.get(), node.time(), site, token, QueryFlag.confirmation(confirm));
    writes.respond(
        new Definitions(type).put(site, RequestBody.json(body, headers)),
        uri,
        result ->
            Responses.jsonBuilder(Response.Status.OK, withToken(token))
                .status(Definitions.putStatus(result))
                .build());
  }

  @DELETE
  @Path("{site}")
  public void delete(
      @PathParam("site") String site,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    RequestBody.none(body, headers);
    writes.respond(definitions(site).delete(site), uri, none -> Response.noContent().build());
  }

  @POST
  @Path("{site}/token")
  public void token(
      @PathParam("site") String site,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    RequestBody.none(body, headers);
    Secret token = sites.get().newToken(site);
    writes.respond(
        new DataWrite<>(
            sites.get().replacing(token), _ -> Json.object(), List.of("site-token", site)),
        uri,
        none -> Responses.json(withToken(token)));
  }

  @POST
  @Path("{site}/revoke")
  public void revoke(
      @PathParam("site") String site,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    RequestBody.none(body, headers);
    change(site, sites.get().revoking(site), List.of("site-revoke", site), uri);
  }

  @POST
  @Path("{site}/resync")
  public void resync(
      @PathParam("site") String site,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    RequestBody.none(body, headers);
    change(site, sites.get().resyncing(site), List.of("site-resync", site), uri);
  }

  @POST
  @Path("{site}/set-aside")
  public void setAside(
      @PathParam("site") String site,
      InputStream body,
      @Context HttpHeaders headers,
      @Context UriInfo uri) {
    EntryName entry = RefusedEntry.parse(TextBody.text(RequestBody.json(body, headers)));
    List<?> request = List.of("site-set-aside", site, RefusedEntry.text(entry));
    change(site, sites.get().settingAside(site, entry), request, uri);
  }

  @GET
  @Path("{site}/keys")
  public Response keys(@PathParam("site") String site) {
    return Responses.json(SiteKeys.json(sites.get().keys(site)));
  }

  @GET
  @Path("{site}/policy")
  @Produces(SignedLogs.TEXT)
  public Response policy(@PathParam("site") String site) {
    String policy = SiteKeys.policy(site, sites.get().keys(site));
    return Response.ok(policy.getBytes(UTF_8), SignedLogs.TEXT).build();
  }

  /** Commits a write, and responds with the site. */
  private void change(String site, Write<?> write, List<?> request, UriInfo uri) {
    writes.respond(
        new DataWrite<>(write, _ -> Json.object(), request), uri, _ -> Responses.json(json(site)));
  }

  /**
   * The site's JSON, with the token if that is now the site's. The token is kept out of the write's
   * result, because an idempotency key would store that. A request that is repeated under such a
   * key writes nothing, so its new token is not valid, and is left out.
   */
  private JsonObjectBuilder withToken(Secret token) {
    JsonObjectBuilder json = json(token.site());
    settings.get().get(AccessSettings.PUBLIC_URL).ifPresent(url -> json.add("url", url.toString()));
    return sites.get().isCurrent(token) ? json.add("token", token.text()) : json;
  }

  private JsonObjectBuilder json(String site) {
    return definitions(site).one(site);
  }

  private Definitions definitions(@Nullable String only) {
    return new Definitions(new SiteType(sites.get(), node.time(), only, null, Confirmation.NONE));
  }
}
